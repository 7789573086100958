package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes the cluster as its leader sees it, right after a quorum has confirmed the leadership.
 *
 * @param matchIndexes how much of the log the other members have; only those that have answered
 *     recently
 */
public record LeaderView(
    long term,
    long commitIndex,
    List<MemberInfo> members,
    List<MemberInfo> founders,
    Set<Long> removed,
    Map<Long, Long> matchIndexes) {}
