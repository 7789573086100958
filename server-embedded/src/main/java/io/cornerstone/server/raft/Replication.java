package io.cornerstone.server.raft;

import io.cornerstone.server.raft.progress.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries a leader sends to each follower, and when. Append messages are built only
 * when a {@link Ready} is taken, so all proposals of a batch share one message.
 */
final class Replication {
  private final RaftCore core;
  private final long openingIndex; // The first entry of the term.
  // By member id; few enough for a linear search.
  private final List<Progress> followers = new ArrayList<>();

  // Followers with the same next index share one message, which is built once.
  private Message.@Nullable AppendRequest latest;
  private long latestLogEnd;

  Replication(RaftCore core, long openingIndex) {
    this.core = core;
    this.openingIndex = openingIndex;
    align(openingIndex, false);
  }

  /**
   * Starts replication to new members of the configuration and stops it for removed ones. New
   * members count as active, so they have a full election timeout to respond.
   */
  void reconfigure() {
    align(core.log().lastIndex() + 1, true);
  }

  private void align(long nextIndex, boolean isActive) {
    SortedSet<Long> members = core.config().members();
    members.remove(core.memberId());
    followers.removeIf(progress -> !members.contains(progress.member()));
    for (long member : members) {
      if (find(member) == null) {
        Progress progress = newProgress(member, nextIndex);
        if (isActive) {
          progress.heard();
        }
        followers.add(progress);
      }
    }
    followers.sort(Comparator.comparingLong(Progress::member));
  }

  private Progress newProgress(long member, long nextIndex) {
    RaftConfig settings = core.settings();
    return new Progress(
        member, nextIndex, settings.inflightAppendsMax(), settings.inflightBytesMax());
  }

  List<FollowerStatus> status() {
    return followers.stream()
        .map(progress ->
            new FollowerStatus(
                progress.member(),
                progress.matchIndex(),
                progress.nextIndex(),
                progress.mode(),
                !core.quorum().isVoter(progress.member()),
                progress.isRecentlyActive()))
        .toList();
  }

  /** The voter with the highest match index; {@link RoleState#NONE} if there is no other voter. */
  long mostAdvancedVoter() {
    return followers.stream()
        .filter(progress -> core.quorum().isVoter(progress.member()))
        .max(Comparator.comparingLong(Progress::matchIndex))
        .map(Progress::member)
        .orElse(RoleState.NONE);
  }

  /** Null if the member is not in the configuration. */
  @Nullable Progress find(long member) {
    for (Progress progress : followers) {
      if (progress.member() == member) {
        return progress;
      }
    }
    return null;
  }

  /**
   * Starts a new activity period for every follower, including learners; see {@link
   * Progress#checkBegins}.
   */
  void checkBegins() {
    followers.forEach(Progress::checkBegins);
  }

  /** Like {@link #find}, for a member that is known to be in the configuration. */
  Progress get(long member) {
    return Objects.requireNonNull(find(member));
  }

  /** Sends the periodic heartbeat to all followers. */
  void heartbeat(long round) {
    for (Progress progress : followers) {
      progress.heartbeatDue();
      sendHeartbeat(progress, round);
    }
  }

  /** Sends the heartbeat of a read round. Only voters get it, since only their responses count. */
  void askVoters(long round) {
    for (Progress progress : followers) {
      if (core.quorum().isVoter(progress.member())) {
        sendHeartbeat(progress, round);
      }
    }
  }

  /** Sends each follower its missing entries, as far as its window allows. */
  void flush() {
    for (Progress progress : followers) {
      if (isServedFromDisk(progress)) {
        continue;
      }
      while (!progress.isPaused() && hasNews(progress)) {
        sendAppend(progress, core.settings().appendBytesMax());
      }
      if (progress.isCommitUntold(core.log().commitIndex())) {
        sendAppend(progress, 0);
      }
    }
  }

  /** See {@link DiskReplication#wantedBy}. */
  DiskReplication.@Nullable Range wantedFromDisk(long follower) {
    Progress progress = find(follower);
    if (progress == null || progress.isPaused() || !isServedFromDisk(progress)) {
      return null;
    }
    KeptEntries kept = core.log().kept();
    long next = progress.nextIndex();
    return new DiskReplication.Range(kept.termAt(next), next, kept.runEnd(next));
  }

  /** See {@link DiskReplication#send}. */
  void sendFromDisk(long follower, List<Entry> entries) {
    DiskReplication.Range wanted = wantedFromDisk(follower);
    if (wanted != null && wanted.from() == entries.get(0).index()) {
      long commitIndex = core.log().commitIndex();
      long bytes = entries.stream().mapToLong(EntryRing::weigh).sum();
      get(follower).appendSent(entries.size(), bytes, commitIndex);
      transmit(
          follower,
          new Message.AppendRequest(
              core.term(), positionBefore(wanted.from()), entries, commitIndex));
    }
  }

  private boolean isServedFromDisk(Progress progress) {
    long next = progress.nextIndex();
    return next < core.log().firstIndex() && next > core.log().kept().baseIndex();
  }

  /** Sends an empty append at the follower's next index. A rejection reveals lost appends. */
  void askWhatArrived(Progress progress) {
    sendAppend(progress, 0);
  }

  private boolean hasNews(Progress progress) {
    return progress.nextIndex() <= core.log().lastIndex() || progress.mode() == Progress.Mode.PROBE;
  }

  /** Sends entries of up to {@code bytesMax} bytes in total; none if it is 0. */
  private void sendAppend(Progress progress, int bytesMax) {
    RaftLog log = core.log();
    if (progress.nextIndex() <= log.kept().baseIndex()) {
      progress.snapshotNeeded();
      core.outbox().needSnapshot(progress.member());
      core.trace(
          "member "
              + ClusterConfig.name(progress.member())
              + " needs a snapshot: the log begins at "
              + log.firstIndex()
              + ", its next entry is "
              + progress.nextIndex());
      return;
    }
    Message.AppendRequest append = makeAppend(progress.nextIndex(), bytesMax);
    progress.appendSent(append.entries().size(), weigh(append), append.commitIndex());
    transmit(progress.member(), append);
  }

  private Message.AppendRequest makeAppend(long nextIndex, int bytesMax) {
    RaftLog log = core.log();
    if (bytesMax == 0) {
      return new Message.AppendRequest(
          core.term(), positionBefore(nextIndex), List.of(), log.commitIndex());
    }
    if (latest == null
        || latestLogEnd != log.lastIndex()
        || latest.previous().index() != nextIndex - 1
        || latest.commitIndex() != log.commitIndex()) {
      latest =
          new Message.AppendRequest(
              core.term(),
              positionBefore(nextIndex),
              log.slice(nextIndex, log.lastIndex() + 1, bytesMax),
              log.commitIndex());
      latestLogEnd = log.lastIndex();
    }
    return latest;
  }

  private long weigh(Message.AppendRequest append) {
    long from = append.previous().index() + 1;
    return core.log().bytes(from, from + append.entries().size());
  }

  private LogPosition positionBefore(long index) {
    return new LogPosition(core.log().termAt(index - 1), index - 1);
  }

  private void sendHeartbeat(Progress progress, long round) {
    long commitIndex = Math.min(progress.matchIndex(), core.log().commitIndex());
    transmit(progress.member(), new Message.Heartbeat(core.term(), commitIndex, round));
  }

  private void transmit(long to, Message message) {
    if (isTermDurable()) {
      core.outbox().send(to, message);
    } else {
      core.outbox().sendAfterSync(to, message);
    }
  }

  /** Whether messages may be sent before the disk sync; see {@link LeaderState}. */
  private boolean isTermDurable() {
    return !core.quorum().isSoleVoter(core.memberId()) || core.log().durableIndex() >= openingIndex;
  }
}
