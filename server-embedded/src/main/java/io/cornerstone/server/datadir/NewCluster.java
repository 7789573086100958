package io.cornerstone.server.datadir;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.server.apply.AddedLearner;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.MalformedCommandException;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.RaftCore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Turns one member of a cluster that has permanently lost its quorum into a cluster of its own. The
 * member keeps its data, its ids and its whole log. Whether the last entries were committed cannot
 * be determined any more: the recorded commit index may be older than what clients were told, since
 * it is not synced on its own. All entries therefore count as committed; at worst, a write with
 * unknown outcome takes effect.
 *
 * <p>Other voters may have given out revisions that this member lacks, so {@link SurvivorStore}
 * removes them and raises the revision. The only voter lacks nothing, and keeps its revision and
 * its history. Its learners are removed by entries that are appended as committed in a new term.
 *
 * <p>If the lost members are still running, this violates the guarantees of consensus.
 */
public final class NewCluster {
  private static final ServerLog log = ServerLog.of(NewCluster.class);

  private final DataDirectory.Opened opened;
  private final long self;

  private NewCluster(DataDirectory.Opened opened) {
    this.opened = opened;
    this.self = opened.identity().memberId();
  }

  /**
   * Changes the files durably. The returned value replaces {@code opened}.
   *
   * @param revision if voters are removed, the revision rises to this one or above
   */
  public static DataDirectory.Opened force(
      DataDirectory directory, DataDirectory.Opened opened, long revision) throws IOException {
    final NewCluster cluster = new NewCluster(opened);
    final TreeMap<Long, Member> others = cluster.others();
    final boolean removesVoters = others.values().stream().anyMatch(one -> !one.getIsLearner());
    final DataDirectory.Opened forced;
    if (removesVoters) {
      SurvivorStore.recover(directory, opened, cluster::survivor, revision);
      forced = directory.open();
    } else {
      forced = cluster.remove(others.keySet());
    }
    log.warn(
        "a new cluster is forced: member={} removed={} revisionRaised={}",
        Long.toHexString(cluster.self),
        others.size(),
        removesVoters);
    return forced;
  }

  /** Returns the voters that {@link #force} would remove. Changes nothing. */
  public static List<Member> otherVoters(DataDirectory.Opened opened) throws IOException {
    return new NewCluster(opened)
        .others().values().stream().filter(one -> !one.getIsLearner()).toList();
  }

  private Member survivor(Applier applier) {
    return applier.members().stream()
        .filter(member -> member.getID() == self)
        .map(member -> member.toBuilder().setIsLearner(false).build())
        .findFirst()
        .orElseThrow();
  }

  private DataDirectory.Opened remove(Set<Long> learners) throws IOException {
    final List<Command> removals = learners.stream().map(NewCluster::removal).toList();
    final RaftCore.Restored old = opened.restored();
    final LogPosition base = old.snapshot().last();
    final List<Entry> kept = new ArrayList<>(old.tail());
    final long lastTerm = old.tail().isEmpty() ? base.term() : old.tail().getLast().term();
    final long term = Math.max(old.hardState().term(), lastTerm) + 1;
    final List<Entry> added = entries(removals, term, base.index() + kept.size());
    final HardState hardState = new HardState(term, self, added.getLast().index());
    opened.wal().append(hardState, added);
    opened.wal().sync();
    kept.addAll(added);
    return new DataDirectory.Opened(
        opened.wal(),
        opened.identity(),
        new RaftCore.Restored(old.snapshot(), hardState, kept, old.config()),
        opened.stateMachine());
  }

  private List<Entry> entries(List<Command> commands, long term, long lastIndex) {
    final List<Entry> entries = new ArrayList<>();
    long index = lastIndex;
    for (Command command : commands) {
      index++;
      entries.add(new Entry(term, index, Entry.Type.CONFIG, command.encode()));
    }
    if (entries.isEmpty()) { // One at least, as it is what ends the old term.
      entries.add(new Entry(term, index + 1, Entry.Type.COMMAND, ByteString.EMPTY));
    }
    return entries;
  }

  /** Returns the other members after the whole log is applied, by id. */
  private TreeMap<Long, Member> others() throws IOException {
    final TreeMap<Long, Member> members = new TreeMap<>();
    for (Member member : opened.stateMachine().applier().members()) {
      members.put(member.getID(), member);
    }
    final SortedSet<Long> removed = new TreeSet<>(opened.stateMachine().applier().removedMembers());
    for (Entry entry : opened.restored().tail()) {
      if (entry.type() == Entry.Type.CONFIG
          && !entry.data().isEmpty()
          && entry.index() > opened.stateMachine().applier().applied().index()) {
        foresee(Command.decode(entry.data()), members, removed);
      }
    }
    if (!members.containsKey(self)) {
      throw new IOException(
          "force-new-cluster: member "
              + Long.toHexString(self)
              + " is no longer a member of its cluster");
    }
    members.remove(self);
    return members;
  }

  /** Predicts the effect of a change that is not applied yet. An addition counts as accepted. */
  private static void foresee(
      Command command, TreeMap<Long, Member> members, SortedSet<Long> removed) {
    try {
      switch (command.kind()) {
        case MEMBER_ADD -> foreseeAdded(Member.parseFrom(command.payload()), members, removed);
        case LEARNER_ADD ->
            foreseeAdded(AddedLearner.decode(command.payload()).learner(), members, removed);
        case MEMBER_PROMOTE ->
            members.computeIfPresent(
                MemberPromoteRequest.parseFrom(command.payload()).getID(),
                (id, was) -> was.toBuilder().setIsLearner(false).build());
        case MEMBER_UPDATE -> {
          final MemberUpdateRequest update = MemberUpdateRequest.parseFrom(command.payload());
          members.computeIfPresent(
              update.getID(),
              (id, was) ->
                  was.toBuilder().clearPeerURLs().addAllPeerURLs(update.getPeerURLsList()).build());
        }
        case MEMBER_REMOVE -> {
          final long gone = MemberRemoveRequest.parseFrom(command.payload()).getID();
          final boolean keepsAVoter =
              members.values().stream().anyMatch(one -> one.getID() != gone && !one.getIsLearner());
          if (keepsAVoter) {
            members.remove(gone);
            removed.add(gone);
          }
        }
        default -> {}
      }
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedCommandException("the payload is another message", e);
    }
  }

  private static void foreseeAdded(
      Member added, TreeMap<Long, Member> members, SortedSet<Long> removed) {
    if (!removed.contains(added.getID())) {
      members.putIfAbsent(added.getID(), added);
    }
  }

  private static Command removal(long member) {
    final ByteString request =
        MemberRemoveRequest.newBuilder().setID(member).build().toByteString();
    return new Command(0, CommandKind.MEMBER_REMOVE, Identity.SERVER, request);
  }
}
