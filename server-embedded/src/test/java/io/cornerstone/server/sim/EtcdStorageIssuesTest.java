package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthDisableRequest;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.mvcc.RangeResult;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays bugs of etcd's storage and consensus against our members. Each test is named after the
 * etcd issue. In addition to its assertions, the oracles compare all members after every event.
 */
class EtcdStorageIssuesTest {
  /**
   * In etcd, the applied index could reach the disk before the changes that it covers. After a
   * crash under load, the member skipped entries that it had not applied and stayed behind in
   * revisions. Here one commit of the store contains both; otherwise the oracle would find
   * different states at the same index.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void issue13766AppliedIndexAheadOfItsChanges(long seed) {
    final Scenario story = new Scenario(seed, 3);
    for (int round = 0; round < 15; round++) {
      for (SimMember member : story.world().members()) {
        for (int i = 0; i < 10; i++) {
          story.beginPut(member, "k" + i, 0);
        }
      }
      story.world().run(story.world().random().nextLong(300 * SimWorld.MILLI));
      final SimMember unlucky = story.world().anyMember();
      unlucky.crash(true);
      unlucky.start();
      story.awaitLeader();
    }
    story.healAndAgree();
    assertThat(story.world().ledger().last()).isGreaterThan(100);
  }

  /**
   * In etcd, a sole member acknowledged a write after applying it but before syncing it, so a power
   * failure could lose it. Its own disk must count like any other.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void issue14370SoleMemberLosesAnAcknowledgedWrite(long seed) {
    final Scenario story = new Scenario(seed, 1);
    final SimMember sole = story.member(0);
    for (int round = 0; round < 20; round++) {
      final long revision = story.put(sole, "k");
      sole.crash(true);
      sole.start();
      story.awaitLeader();
      final RangeResult found = story.await(story.get(sole, "k"));
      assertThat(found.kvs()).hasSize(1);
      assertThat(found.kvs().get(0).getModRevision()).isEqualTo(revision);
    }
  }

  /**
   * In etcd, enabling authentication was applied in memory but not stored with the applied index. A
   * restarted member did not know of it and decided differently from the others.
   */
  @Test
  void issue14571AccessControlIsNotStoredWithTheAppliedIndex() {
    final Scenario story = new Scenario(7, 3);
    final SimMember unlucky = story.follower();
    change(story, CommandKind.AUTH_USER_ADD, AuthUserAddRequest.newBuilder().setName("root"));
    change(
        story,
        CommandKind.AUTH_USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
    for (int round = 0; round < 10; round++) {
      change(story, CommandKind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
      story.world().run(story.world().random().nextLong(200 * SimWorld.MILLI));
      unlucky.crash(round % 2 == 0);
      unlucky.start();
      assertThat(story.refusal(story.beginPut(story.leader(), "k", 0)))
          .isEqualTo(EtcdError.USER_EMPTY);
      change(story, CommandKind.AUTH_DISABLE, AuthDisableRequest.newBuilder());
      story.put(story.leader(), "k");
    }
    story.healAndAgree();
    assertThat(story.world().ledger().last()).isEqualTo(11);
  }

  private static void change(Scenario story, CommandKind kind, Message.Builder request) {
    final SimMember leader = story.leader();
    story.await(story.running(leader).propose(kind, request.build(), Identity.SERVER));
  }

  /**
   * In etcd, a crash during defragmentation could leave the old database with the new applied
   * index. Here defragmentation rewrites segments. Wherever the disk stops in that process, replay
   * must bring the store back to the same state.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 5, 8, 13, 21})
  void issue14685CrashInDefragmentation(int changes) {
    crashWhileRewriting(changes, false);
  }

  /** The same for a compaction, which rewrites segments to reclaim space. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 5, 8, 13, 21})
  void issue14685CrashInCompaction(int changes) {
    crashWhileRewriting(changes, true);
  }

  private static void crashWhileRewriting(int changes, boolean isCompaction) {
    final Scenario story = new Scenario(changes, 1);
    final SimMember sole = story.member(0);
    story.puts(sole, "k", 80);
    story.world().run(SimWorld.SECOND);
    final long last = story.world().ledger().last();
    sole.mayFail();
    sole.disk().faults().stopAfter(changes);
    if (isCompaction) {
      story.beginCompact(sole, last - 1);
    } else {
      final CompletableFuture<Void> rewritten = story.running(sole).defragment();
      story.world().run(2 * SimWorld.SECOND);
      assertThat(rewritten).isDone();
    }
    story.world().run(2 * SimWorld.SECOND);
    sole.crash(true);
    sole.start();
    story.awaitLeader();
    assertThat(story.put(sole, "k")).isEqualTo(last + 1);
    story.healAndAgree();
  }

  /**
   * In etcd, the last revision was a deletion, and a compaction at that revision removed it from
   * disk. After a crash, the current revision was derived from the remaining data and decreased.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void issue17780RevisionDecreasesAfterCompactionAndCrash(long seed) {
    final Scenario story = new Scenario(seed, 3);
    for (int round = 0; round < 8; round++) {
      story.put(story.leader(), "k");
      final long deleted = story.delete(story.leader(), "k");
      story.compact(story.leader(), deleted);
      story.world().run(story.world().random().nextLong(SimWorld.SECOND));
      final boolean losesPower = round % 2 == 0;
      story.world().members().forEach(member -> member.crash(losesPower));
      story.world().members().forEach(SimMember::start);
      story.awaitLeader();
      assertThat(story.put(story.leader(), "other")).isEqualTo(deleted + 1);
    }
    story.healAndAgree();
  }

  /**
   * In etcd, a member crashed between installing one snapshot and receiving the next. Any
   * interruption must leave the member in a consistent state.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void issue18055TwoSnapshotsInARow(long seed) {
    final Scenario story = new Scenario(seed, 3);
    final SimMember behind = story.follower();
    for (int round = 0; round < 3; round++) {
      story.isolate(behind);
      story.puts(story.leader() == behind ? story.follower() : story.leader(), "k", 150);
      story.world().network().mend();
      story.world().run(story.world().random().nextLong(400 * SimWorld.MILLI));
      if (round == 1) {
        behind.crash(seed % 2 == 0);
        behind.start();
      }
    }
    story.healAndAgree();
    assertThat(story.life(behind).probe().firstIndex())
        .as("received a snapshot")
        .isGreaterThan(150);
  }

  /**
   * In etcd, the member that the client was connected to evaluated a range at a compacted revision
   * and refused the transaction. The other members skipped the range, because no client was waiting
   * for its result there, and applied the rest.
   */
  @Test
  void issue18667CompactedReadInsideATxn() {
    final Scenario story = new Scenario(9, 3);
    story.puts(story.leader(), "k", 20);
    story.compact(story.leader(), 15);
    final TxnRequest request =
        TxnRequest.newBuilder()
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestPut(
                        PutRequest.newBuilder()
                            .setKey(KvClient.bytes("new"))
                            .setValue(KvClient.bytes("never"))))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestRange(
                        RangeRequest.newBuilder().setKey(KvClient.bytes("k0")).setRevision(5)))
            .build();
    for (SimMember member : story.world().members()) {
      assertThat(story.refusal(story.txn(member, request))).isEqualTo(EtcdError.COMPACTED);
    }
    story.healAndAgree();
    assertThat(story.world().ledger().get("new", story.world().ledger().last())).isNull();
  }

  /**
   * In etcd, a leader was paused while another one was elected and accepted writes. After the pause
   * it served reads from its old state, based on heartbeat responses from before the pause.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void issue20418StaleReadAfterAPause(long seed) {
    final Scenario story = new Scenario(seed, 3);
    story.put(story.leader(), "k");
    final SimMember paused = story.leader();
    final CompletableFuture<RangeResult> before = story.get(paused, "k");
    story.world().run(story.world().random().nextLong(20 * SimWorld.MILLI));
    story.life(paused).scheduler().pause(story.world().events().now() + 6 * SimWorld.SECOND);
    story.await(
        "another leader",
        () ->
            story.world().members().stream()
                .anyMatch(member ->
                    member != paused
                        && story.life(member).probe().status().leader() == member.id()));
    final SimMember next =
        story.world().members().stream()
            .filter(member ->
                member != paused && story.life(member).probe().status().leader() == member.id())
            .findFirst()
            .orElseThrow();
    final long written = story.put(next, "k");
    final CompletableFuture<RangeResult> after = story.get(paused, "k");
    story.await("an answer", after::isDone);
    if (after.isCompletedExceptionally()) { // The member had asked itself, as the leader.
      assertThat(Scenario.refusalOf(after)).isEqualTo(EtcdError.LEADER_CHANGED);
    } else {
      assertThat(after.join().revision()).isGreaterThanOrEqualTo(written);
    }
    assertThat(before).isDone();
    story.healAndAgree();
  }
}
