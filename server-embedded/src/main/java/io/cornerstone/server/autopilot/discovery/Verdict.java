package io.cornerstone.server.autopilot.discovery;

/** What one configured address leads to. Forming, resuming and recovering all decide on this. */
public enum Verdict {
  /** No call to the address has ended yet. */
  UNASKED,
  /**
   * The last call has failed. That proves nothing, however quickly it failed: a proxy that is still
   * starting refuses connections, although a cluster serves behind it.
   */
  UNKNOWN,
  /** A process with another secret has answered lately. It may belong to any cluster. */
  OTHER_SECRET,
  /** The instance has another cluster name, so it belongs to another application. */
  OTHER_NAME,
  /** The instance belongs to no cluster. */
  EMPTY,
  /** The instance belongs to the cluster of this one. */
  OURS,
  /** The instance belongs to a cluster with another id, or to another history of the same id. */
  ANOTHER_CLUSTER,
  /** The instance has stopped, because its cluster has met one that outranks it. */
  STOPPED
}
