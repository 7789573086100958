package io.cornerstone.server.autopilot.state;

/**
 * Says how an instance is tied to a cluster.
 *
 * <pre>
 * empty      → joining     the founders are chosen, or a leader answers through its own addresses
 * joining    → standby     the leader reports that the cluster is whole
 * joining    → empty       the cluster has died before that, and no data of it is left
 * joining,
 * standby    → creating    it is a founder, or the leader lists its id
 * creating   → member      the data of its member is on disk; to standby if that has failed
 * returning  → member      its leader answers, or its addresses have led to no larger cluster
 * returning,
 * member     → standby     the leader reports that its id was removed or copied; it takes a new one
 * member     → joining     its temporary data is damaged, and a recovery finds no survivor
 * member     → joining     it is a founder, and the others are gone before the first election
 * member     → recovering  it is the best survivor of a lost majority; back when that is done
 * standby    → empty       no data is left, and it is asked to recover or finds a live cluster
 * any        → stopped     its cluster has met another one, which goes on in its place
 * stopped    → member      a leader of its own cluster still lists it
 * </pre>
 */
public enum Phase {
  EMPTY,
  JOINING,
  /** The instance has no data. It knows that the cluster exists, and so prevents a second one. */
  STANDBY,
  CREATING,
  /** The instance has started with the data of a member, which does not run yet. */
  RETURNING,
  MEMBER,
  RECOVERING,
  /** The instance keeps its data, but runs no member and follows no leader. */
  STOPPED;

  /** Returns the phase of an instance that starts. */
  public static Phase of(InstanceState state) {
    if (state.isMember()) {
      return RETURNING;
    }
    return state.cluster().exists() ? STANDBY : EMPTY;
  }

  /** Whether the instance belongs to a cluster, but has no member. */
  public boolean isVacant() {
    return this == JOINING || this == STANDBY;
  }

  /** Whether the instance belongs to a cluster, and has yet to create or start a member. */
  public boolean awaitsMember() {
    return this == RETURNING || isVacant();
  }
}
