package io.cornerstone.server.member;

import io.cornerstone.server.consensus.LogRetention;
import io.cornerstone.server.consensus.RaftOptions;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.membership.MembershipOptions;
import io.cornerstone.server.replica.ReplicaOptions;
import io.cornerstone.server.watch.WatchHub;
import java.time.Duration;
import java.util.List;

/**
 * Settings of a member.
 *
 * @param name published to the cluster
 * @param clientUrls published to the cluster
 * @param heartbeatInterval length of a tick of consensus
 * @param electionTimeout rounded down to whole heartbeat intervals
 * @param snapshotCount applied entries between two truncations of the log
 * @param snapshotCatchUpEntries entries that a truncation keeps for slow followers
 * @param peerUrls of this member, used until its addition to the cluster is applied
 * @param isReconfigStrict whether changes of the members that put the quorum at risk are refused
 * @param tuning settings that rarely change
 */
public record MemberOptions(
    String name,
    List<String> clientUrls,
    Duration heartbeatInterval,
    Duration electionTimeout,
    long snapshotCount,
    long snapshotCatchUpEntries,
    MemberLimits limits,
    List<String> peerUrls,
    boolean isReconfigStrict,
    MemberTuning tuning) {
  private static final Duration REQUEST_BASE_TIMEOUT = Duration.ofSeconds(5);

  public MemberOptions {
    clientUrls = List.copyOf(clientUrls);
    peerUrls = List.copyOf(peerUrls);
  }

  /** With strict checks of changes of the members. */
  public MemberOptions(
      String name,
      List<String> clientUrls,
      Duration heartbeatInterval,
      Duration electionTimeout,
      long snapshotCount,
      long snapshotCatchUpEntries,
      MemberLimits limits) {
    this(
        name,
        clientUrls,
        heartbeatInterval,
        electionTimeout,
        snapshotCount,
        snapshotCatchUpEntries,
        limits,
        List.of(),
        true,
        MemberTuning.DEFAULT);
  }

  /** How long a proposal or a linearizable read may take: etcd's 5 s plus two elections. */
  public Duration requestTimeout() {
    return REQUEST_BASE_TIMEOUT.plus(electionTimeout.multipliedBy(2));
  }

  /** Returns these options with a copy of the budget, since a budget follows one member's index. */
  MemberOptions withOwnBudget() {
    final MemoryBudget own = limits.memory().unused();
    return new MemberOptions(
        name,
        clientUrls,
        heartbeatInterval,
        electionTimeout,
        snapshotCount,
        snapshotCatchUpEntries,
        new MemberLimits(
            limits.requestBytesMax(),
            limits.txnOpsMax(),
            limits.quotaBytes(),
            own,
            limits.compactsWhenFull()),
        peerUrls,
        isReconfigStrict,
        tuning);
  }

  RaftOptions raftOptions() {
    return new RaftOptions(
        name,
        heartbeatInterval,
        Math.toIntExact(electionTimeout.toNanos() / heartbeatInterval.toNanos()),
        requestTimeout(),
        tuning.isPreVote(),
        tuning.isFirstElectionFast(),
        new LogRetention(snapshotCount, snapshotCatchUpEntries, limits.memory()::logBytes),
        limits.memory());
  }

  ReplicaOptions replicaOptions() {
    return new ReplicaOptions(
        name,
        tuning.slowApply(),
        tuning.compactionKeysPerStep(),
        tuning.compactionPause(),
        electionTimeout,
        limits.quotaBytes(),
        limits.compactsWhenFull());
  }

  WatchHub.Options watchOptions() {
    return new WatchHub.Options(
        limits.requestBytesMax(), tuning.progressInterval(), limits.memory());
  }

  MembershipOptions membershipOptions() {
    return new MembershipOptions(requestTimeout(), tuning.learnersMax(), isReconfigStrict);
  }
}
