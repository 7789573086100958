package io.cornerstone.server.autopilot.local;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.report.Report;
import java.util.List;

/**
 * Describes the member of an instance as it was last seen.
 *
 * @param members the members that it has applied; empty if it does not run
 * @param ttl the longest TTL of its leases, in nanoseconds; read together with {@code log}
 * @param isStalled see {@link io.cornerstone.server.autopilot.report.Fitness#STALLED}
 */
public record MemberStatus(
    Report.Condition condition,
    boolean leads,
    List<MemberInfo> members,
    LogEnd log,
    long ttl,
    boolean isStalled) {
  /** This is the status of an instance without a running member. */
  public static final MemberStatus NONE =
      new MemberStatus(Report.Condition.IDLE, false, List.of(), LogEnd.UNKNOWN, 0, false);
}
