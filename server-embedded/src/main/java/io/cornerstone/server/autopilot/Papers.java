package io.cornerstone.server.autopilot;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What an instance keeps on disk beside the data of its member.
 *
 * @param id the id of its member, now or when it gets one; never used again after a loss of data
 * @param isSeated whether a member with this id may have run, so that its data must exist
 * @param cluster the cluster that it belongs to for good, also while it has no member
 * @param promised it accepts no lower ballot
 * @param accepted the last motion with a charter that it has accepted
 */
public record Papers(long id, boolean isSeated, Charter cluster, Ballot promised, Motion accepted) {
  /** Returns the papers of an instance with an empty disk. */
  public static Papers blank(RandomGenerator random) {
    return new Papers(newId(random), false, Charter.NONE, Ballot.NONE, Motion.NONE);
  }

  /** Returns the papers for the data of a member that was created in another way. */
  public static Papers ofMember(long clusterId, long memberId) {
    return new Papers(memberId, true, new Charter(clusterId, List.of()), Ballot.NONE, Motion.NONE);
  }

  static long newId(RandomGenerator random) {
    return random.nextLong(1, Long.MAX_VALUE);
  }

  /** Returns the papers after the member was removed or has lost its data. */
  public Papers renewed(RandomGenerator random) {
    return new Papers(newId(random), false, cluster, promised, accepted);
  }

  Papers seated() {
    return new Papers(id, true, cluster, promised, accepted);
  }

  Papers in(Charter chosen) {
    return new Papers(id, isSeated, chosen, promised, accepted);
  }

  /** Returns the papers after a vote on the motion; these if it is too late for it. */
  Papers after(Motion motion) {
    if (cluster.exists() || promised.isAbove(motion.ballot())) {
      return this;
    }
    return new Papers(
        id, isSeated, cluster, motion.ballot(), motion.charter().exists() ? motion : accepted);
  }
}
