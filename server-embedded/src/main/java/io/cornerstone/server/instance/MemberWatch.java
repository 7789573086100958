package io.cornerstone.server.instance;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.member.LogSummary;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.raft.Role;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Describes the member for the autopilot. Its log is read only while there is no leader, and is
 * remembered, since a removed member runs only for moments. Not thread-safe.
 */
final class MemberWatch {
  private static final int TICKS_PER_READ = 5;

  private final MemberKeeper keeper;
  private @Nullable CompletableFuture<LogSummary> read;
  private LogEnd log = LogEnd.UNKNOWN;
  private long ttl;
  private long ticks;

  MemberWatch(MemberKeeper keeper) {
    this.keeper = keeper;
  }

  /** Called once per tick. */
  MemberStatus status(boolean hasLeader) {
    final Optional<RunningMember> member = keeper.member();
    final CompletableFuture<LogSummary> last = read;
    if (hasLeader) {
      forget();
    } else if (last != null && last.isDone()) {
      read = null;
      if (!last.isCompletedExceptionally()) {
        log = new LogEnd(Waiting.join(last).last().term(), Waiting.join(last).last().index());
        ttl = TimeUnit.SECONDS.toNanos(Waiting.join(last).ttlSecondsMax());
      }
    } else if (member.isPresent() && ++ticks % TICKS_PER_READ == 0) {
      read = LogSummary.of(member.get()); // One that a stop has left open is dropped.
    }
    final Report.Condition condition = keeper.condition();
    // A recovery must not drop the writes of a member that failed before its log could be read.
    final boolean isUnread =
        !hasLeader && condition == Report.Condition.BROKEN && log.equals(LogEnd.UNKNOWN);
    return new MemberStatus(
        condition,
        member.filter(own -> own.raftStatus().role() == Role.LEADER).isPresent(),
        member.map(own -> MembershipAdapter.of(own.members())).orElse(List.of()),
        isUnread ? keeper.committedAtFailure() : log,
        ttl,
        member.flatMap(RunningMember::stall).filter(Stall::isWithdrawn).isPresent());
  }

  /** The log is changing, or gone. */
  void forget() {
    read = null;
    log = LogEnd.UNKNOWN;
  }
}
