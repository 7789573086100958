package io.cornerstone.server;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * The cluster of a member and the rules for changing its members.
 *
 * <p>Initial members, token and {@link #joinsExisting} apply only to a member without data. A data
 * directory determines the cluster that its member belongs to.
 *
 * <p>Immutable. Start from {@link #DEFAULT}; the {@code with} methods return a changed copy. They
 * throw an {@link IllegalArgumentException} if a value is outside its limits.
 */
public final class ClusterConfig {
  /** A new cluster in which this member is the only one. */
  public static final ClusterConfig DEFAULT =
      new ClusterConfig(Map.of(), "etcd-cluster", false, 1, true, false, false);

  private final Map<String, List<URI>> initialMembers;
  private final String token;
  private final boolean joinsExisting;
  private final int learnersMax;
  private final boolean isReconfigStrict;
  private final boolean forcesNewCluster;
  private final boolean hasRevisionFromClock;

  private ClusterConfig(
      Map<String, List<URI>> initialMembers,
      String token,
      boolean joinsExisting,
      int learnersMax,
      boolean isReconfigStrict,
      boolean forcesNewCluster,
      boolean hasRevisionFromClock) {
    this.initialMembers = Check.members("initialMembers", initialMembers);
    this.token = Check.notNull("token", token);
    this.joinsExisting = joinsExisting;
    this.learnersMax = Check.range("learnersMax", 1, Integer.MAX_VALUE, learnersMax);
    this.isReconfigStrict = isReconfigStrict;
    this.forcesNewCluster = forcesNewCluster;
    this.hasRevisionFromClock = hasRevisionFromClock;
  }

  /**
   * Returns the peer URLs of the initial members by name, including this member; empty means this
   * member only. Default empty.
   */
  public Map<String, List<URI>> initialMembers() {
    return initialMembers;
  }

  /**
   * Returns the token from which the ids of cluster and members are derived, together with the peer
   * URLs. Must be the same on all members and different for each cluster. Default {@code
   * etcd-cluster}.
   */
  public String token() {
    return token;
  }

  /**
   * Returns whether a member without data joins a running cluster, to which it has been added
   * before, instead of creating a new one. Default false.
   */
  public boolean joinsExisting() {
    return joinsExisting;
  }

  /** Returns the maximum number of learners in the cluster; at least 1. Default 1. */
  public int learnersMax() {
    return learnersMax;
  }

  /**
   * Returns whether changes of the members that could cost the cluster its quorum are refused.
   * Default true.
   */
  public boolean isReconfigStrict() {
    return isReconfigStrict;
  }

  /**
   * Returns whether the member removes all other members from its cluster when it starts. For a
   * cluster that has lost its majority permanently. Default false.
   */
  public boolean forcesNewCluster() {
    return forcesNewCluster;
  }

  /**
   * Returns whether the first revision of a new cluster is the time in microseconds instead of 1.
   * Its fencing tokens then have 16 digits, and are greater than those of earlier clusters, so a
   * restart without data does not set them back. Only for a single initial member; a {@link
   * ClusterInstance} always starts so. Default false.
   */
  public boolean hasRevisionFromClock() {
    return hasRevisionFromClock;
  }

  /** Sets the peer URLs of the initial members by name, including this member. */
  public ClusterConfig withInitialMembers(Map<String, List<URI>> members) {
    return new ClusterConfig(
        members,
        token,
        joinsExisting,
        learnersMax,
        isReconfigStrict,
        forcesNewCluster,
        hasRevisionFromClock);
  }

  /** Sets the token from which ids are derived. */
  public ClusterConfig withToken(String token) {
    return new ClusterConfig(
        initialMembers,
        token,
        joinsExisting,
        learnersMax,
        isReconfigStrict,
        forcesNewCluster,
        hasRevisionFromClock);
  }

  /** Sets whether a member without data joins a running cluster. */
  public ClusterConfig withJoinsExisting(boolean joins) {
    return new ClusterConfig(
        initialMembers,
        token,
        joins,
        learnersMax,
        isReconfigStrict,
        forcesNewCluster,
        hasRevisionFromClock);
  }

  /** Sets the maximum number of learners in the cluster. */
  public ClusterConfig withLearnersMax(int learners) {
    return new ClusterConfig(
        initialMembers,
        token,
        joinsExisting,
        learners,
        isReconfigStrict,
        forcesNewCluster,
        hasRevisionFromClock);
  }

  /** Sets whether changes of the members that could cost the cluster its quorum are refused. */
  public ClusterConfig withReconfigStrict(boolean isStrict) {
    return new ClusterConfig(
        initialMembers,
        token,
        joinsExisting,
        learnersMax,
        isStrict,
        forcesNewCluster,
        hasRevisionFromClock);
  }

  /**
   * Sets whether the member removes all other members from its cluster when it starts. If that
   * removes a voter, the revision rises to the time in microseconds, so that fencing tokens keep
   * growing, and the history is compacted. With static membership, the start fails while other
   * voters answer that make a quorum with this member.
   */
  public ClusterConfig withForcesNewCluster(boolean forces) {
    return new ClusterConfig(
        initialMembers,
        token,
        joinsExisting,
        learnersMax,
        isReconfigStrict,
        forces,
        hasRevisionFromClock);
  }

  /** Sets whether the first revision of a new cluster is the time in microseconds. */
  public ClusterConfig withRevisionFromClock(boolean isFromClock) {
    return new ClusterConfig(
        initialMembers,
        token,
        joinsExisting,
        learnersMax,
        isReconfigStrict,
        forcesNewCluster,
        isFromClock);
  }
}
