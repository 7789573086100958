package io.cornerstone.server.autopilot.state;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Holds what an instance keeps on disk beside the data of its member.
 *
 * @param id the id of its member, now or when it gets one; never used again after a loss of data
 * @param isMember whether a member with this id may have run, so that its data must exist
 * @param cluster the cluster that it belongs to, also while it has no member
 * @param promised the highest ballot that it has promised; it accepts no lower one
 * @param accepted the last request with a configuration that it has accepted
 */
public record InstanceState(
    long id, boolean isMember, BootstrapConfig cluster, Ballot promised, PaxosRequest accepted) {
  /** Returns the state of an instance with an empty disk. */
  public static InstanceState blank(RandomGenerator random) {
    return new InstanceState(
        newId(random), false, BootstrapConfig.NONE, Ballot.NONE, PaxosRequest.NONE);
  }

  /** Returns the state for a member that no instance has created, such as a restored one. */
  public static InstanceState ofMember(long clusterId, long memberId) {
    return new InstanceState(
        memberId, true, new BootstrapConfig(clusterId, List.of()), Ballot.NONE, PaxosRequest.NONE);
  }

  public static long newId(RandomGenerator random) {
    return random.nextLong(1, Long.MAX_VALUE);
  }

  /**
   * Returns the state with which an instance starts from this stored one. Until its first vote or
   * cluster, the instance has promised nothing under its id, and it takes a new one. The file may
   * be part of an image, whose containers would otherwise vote for each other with empty logs.
   */
  public InstanceState atStart(RandomGenerator random) {
    final boolean isIdInUse =
        isMember
            || cluster.exists()
            || !promised.equals(Ballot.NONE)
            || !accepted.equals(PaxosRequest.NONE);
    return isIdInUse ? this : blank(random);
  }

  /** Returns the state after the member was removed or has lost its data. */
  public InstanceState renewed(RandomGenerator random) {
    return new InstanceState(newId(random), false, cluster, promised, accepted);
  }

  public InstanceState asMember() {
    return new InstanceState(id, true, cluster, promised, accepted);
  }

  public InstanceState in(BootstrapConfig chosen) {
    return new InstanceState(id, isMember, chosen, promised, accepted);
  }

  /**
   * Returns the state after a vote on the request. It is unchanged if the instance has a cluster,
   * or has promised a higher ballot.
   */
  public InstanceState after(PaxosRequest request) {
    if (cluster.exists() || promised.isAbove(request.ballot())) {
      return this;
    }
    return new InstanceState(
        id, isMember, cluster, request.ballot(), request.bootstrap().exists() ? request : accepted);
  }
}
