package io.cornerstone.server.sim;

import io.cornerstone.mutation.Mutation;
import java.util.List;
import java.util.stream.Stream;

/** The mutations that the build's tests must detect. */
final class Mutations {
  private static final List<Mutation> OF_MEMBERS =
      List.of(
          ServerBug.of(
              "the log is never synced", "consensus/LogWriter.java", "    wal.sync();\n", ""),
          ServerBug.of(
              "votes and acknowledgements are sent before the sync",
              "consensus/RaftLoop.java",
              "    send(ready.messages());\n",
              "    send(ready.messages());\n    send(ready.messagesAfterSync());\n"),
          ServerBug.of(
              "a linearizable read does not wait for the read index",
              "consensus/RaftLoop.java",
              "apply.whenApplied(state.index(), reads.confirmed(state));",
              "apply.whenApplied(0, reads.confirmed(state));"),
          new Mutation(
              "a leader of several voters reads like the only voter",
              List.of(ServerBug.SOLE_VOTER),
              List.of(
                  new Mutation.Edit(
                      "consensus/SoleVoter.java", "config.voters().size() == 1", "true"))),
          new Mutation(
              "the only voter reads before a commit in its term",
              List.of(ServerBug.SOLE_VOTER),
              List.of(
                  new Mutation.Edit(
                      "consensus/SoleVoter.java",
                      "core.termAt(now.commitIndex()) == now.term()",
                      "true"))),
          new Mutation(
              "the last entry is applied again after a restart",
              List.of(ServerBug.CLUSTER),
              List.of(
                  new Mutation.Edit(
                      "apply/Applier.java",
                      "position.index() != applied.index() + 1",
                      "position.index() > applied.index() + 1"),
                  new Mutation.Edit(
                      "consensus/RaftLoop.java",
                      "        opened.stateMachine().applier().applied().index(),\n",
                      "        Math.max(opened.restored().snapshot().last().index(),"
                          + " opened.stateMachine().applier().applied().index() - 1),\n"))),
          ServerBug.of(
              "a stalled leader goes on leading",
              "consensus/StallWatch.java",
              "      core.transferLeadership(successor);\n",
              ""),
          new Mutation(
              "a stalled member withdraws although the others are as slow",
              List.of(ServerBug.SLOW_CLUSTER),
              List.of(
                  new Mutation.Edit(
                      "consensus/StallWatch.java",
                      "voter, own / FASTER",
                      "voter, Long.MAX_VALUE"))),
          ServerBug.of(
              "the log is compacted before the store is synced",
              "store/Durability.java",
              "      whileOpen(last.segment(), () -> last.segment().file().sync());\n",
              ""),
          ServerBug.of(
              "a lease grant is not stored",
              "apply/Applier.java",
              "engine.putState(LEASE_BUCKET, Ids.encode(leaseId), state.encode());",
              ""),
          ServerBug.of(
              "the compact revision is not stored",
              "mvcc/MvccStore.java",
              "    engine.putState(META_BUCKET, COMPACT_REVISION_KEY,"
                  + " ByteString.copyFrom(encoded));\n",
              ""),
          new Mutation(
              "a lease expires on a follower's clock",
              List.of(ServerBug.CLUSTER),
              List.of(
                  new Mutation.Edit(
                      "replica/LeaseExpirer.java",
                      "if (term == leadingTerm && !replica.lessor().isPrimary()) {",
                      "if (!replica.lessor().isPrimary()) {"),
                  new Mutation.Edit(
                      "consensus/RaftLoop.java",
                      "if (now.role() == Role.LEADER && now.term() == term) {",
                      "if (now.leader() != 0) {"),
                  new Mutation.Edit(
                      "consensus/RaftLoop.java",
                      "if (leads != (before.role() == Role.LEADER)"
                          + " || (leads && before.term() != now.term())) {",
                      "if (true) {"))),
          ServerBug.of(
              "a revoke keeps the last key of the lease",
              "apply/Applier.java",
              "for (ByteString key : keys) {",
              "for (ByteString key : keys.subList(0, Math.max(0, keys.size() - 1))) {"),
          ServerBug.of(
              "a catching-up watcher skips a revision between two reads",
              "watch/Replay.java",
              "store.history(readUpTo + 1,",
              "store.history(readUpTo + (readUpTo % 3 == 0 ? 2 : 1),"),
          ServerBug.of(
              "a blocked watcher skips the rejected events",
              "watch/WatchHub.java",
              "        leaveSynced(watcher, revision);\n",
              "        leaveSynced(watcher, revision + 1);\n"),
          ServerBug.of(
              "a returning watcher skips events published meanwhile",
              "watch/WatchHub.java",
              "      if (watcher.from > published) {\n        joinSynced(watcher);",
              "      if (watcher.from > 0) {\n"
                  + "        watcher.from = 0;\n"
                  + "        joinSynced(watcher);"),
          ServerBug.of(
              "progress is reported while a watcher is behind",
              "watch/WatchHub.java",
              "return watcher.synced && watcher.from <= published;",
              "return true;"),
          ServerBug.of(
              "watchers skip the events of an installed snapshot",
              "watch/WatchHub.java",
              "    long next = published + 1;\n",
              "    long next = replacement.currentRevision() + 1;\n"));

  /** Bugs that show only with a slow disk or a crash at a certain moment. */
  private static final List<Mutation> OF_FILES =
      List.of(
          ServerBug.of(
              "a step without writes stays queued until the next write",
              "consensus/LogWriter.java",
              "      release(step);\n    } else if (step.mustSync()",
              "      release(step);\n"
                  + "      waiting.add(new Step(null, false, () -> {}));\n"
                  + "    } else if (step.mustSync()"),
          new Mutation(
              "a store from a rejected snapshot is opened",
              List.of(ServerBug.CLUSTER),
              List.of(
                  new Mutation.Edit(
                      "datadir/StoreDirectory.java",
                      "if (applied > mostApplied) {",
                      "if (applied >= 0) {"),
                  new Mutation.Edit(
                      "datadir/StoreDirectory.java",
                      "    disk.rename(directory, unnamed);\n"
                          + "    disk.syncDirectory(root);\n"
                          + "    disk.delete(unnamed);\n",
                      "    disk.delete(directory);\n"))),
          new Mutation(
              "the log is closed during a sync",
              List.of(ServerBug.STOPS),
              List.of(
                  new Mutation.Edit(
                      "member/MemberParts.java", "return ownsFiles;", "return true;"))));

  private static final List<Mutation> OF_MEMBERSHIP =
      List.of(
          new Mutation(
              "lost disk: the member votes under its old id",
              List.of(ServerBug.LOST_DISK),
              List.of(
                  new Mutation.Edit(
                      "membership/ServedCheck.java",
                      "throw served(initial.id(), self.getName(), self);",
                      ""))),
          new Mutation(
              "lost disk: the member takes part before a quorum has answered",
              List.of(ServerBug.LOST_DISK),
              List.of(
                  new Mutation.Edit(
                      "member/MemberParts.java",
                      "founderCheck.ifPresent(check -> gate.close());",
                      ""))),
          new Mutation(
              "lost disk: a restarted peer reports only what it has applied",
              List.of(ServerBug.LOST_DISK),
              List.of(
                  new Mutation.Edit("member/PeerEvents.java", ".map(publications::addTo)", ""))),
          ServerBug.of(
              "a membership change is not passed to the Raft core",
              "replica/ApplyLoop.java",
              "entry.index(), current -> next,",
              "entry.index(), current -> current,"),
          ServerBug.of(
              "a removed member does not stop",
              "membership/MembershipUpdater.java",
              "executor.schedule(LINGER, () -> failStop.fail(new MemberRemovedException(self)));",
              ""),
          ServerBug.of(
              "a removal is not recorded",
              "apply/MemberRegistry.java",
              "    removed = Collections.unmodifiableSortedSet(nextRemoved);\n",
              ""),
          ServerBug.of(
              "a promotion is not stored",
              "apply/MemberRegistry.java",
              "change(request.getID(), member -> member.toBuilder().setIsLearner(false).build());",
              "members = members.stream()\n"
                  + ".map(m -> m.getID() == request.getID()"
                  + " ? m.toBuilder().setIsLearner(false).build() : m)\n"
                  + ".toList();"));

  private static final List<Mutation> OF_ACCESS =
      List.of(
          ServerBug.ofAccess(
              "a write is not checked when it is applied",
              "apply/Applier.java",
              "      check(sender).put(request);\n",
              ""),
          new Mutation(
              "a snapshot lacks the auth revision",
              List.of(ServerBug.ABSENT_MEMBER),
              List.of(
                  new Mutation.Edit(
                      "store/Restore.java",
                      "    engine.putState(entry.bucket(), entry.key(), entry.value());\n",
                      "    if (!entry.key().toStringUtf8().equals(\"authRevision\")) {\n"
                          + "      engine.putState(entry.bucket(), entry.key(), entry.value());\n"
                          + "    }\n"))),
          ServerBug.ofAccess(
              "an outdated login is accepted",
              "auth/AccessState.java",
              " caller.authRevision() < revision,\n",
              " caller.authRevision() < 0,\n"));

  static final List<Mutation> ALL =
      Stream.of(
              OF_MEMBERS,
              OF_FILES,
              OF_MEMBERSHIP,
              OF_ACCESS,
              AutopilotMutations.ALL,
              TwoClusterMutations.ALL,
              RaftMutations.ALL)
          .flatMap(List::stream)
          .toList();

  private Mutations() {}
}
