package io.cornerstone.server.member;

import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.raft.LogPosition;
import java.util.concurrent.CompletableFuture;

/**
 * What a recovery from a lost majority must know of a member.
 *
 * @param last the end of its log
 * @param ttlSecondsMax the longest TTL of its leases; 0 without one
 */
public record LogSummary(LogPosition last, long ttlSecondsMax) {
  /** Needs no leader. Any thread. */
  public static CompletableFuture<LogSummary> of(RunningMember member) {
    final MemberParts parts = member.parts();
    return parts
        .raft()
        .inspect(core -> {
          final long index = core.status().lastIndex();
          return new LogPosition(core.termAt(index), index);
        })
        .thenApplyAsync(
            last -> new LogSummary(last, ttlSecondsMax(parts.apply().replica().lessor())),
            parts.apply()::execute);
  }

  private static long ttlSecondsMax(Lessor lessor) {
    return lessor.leases().stream().mapToLong(lessor::grantedSeconds).max().orElse(0);
  }
}
