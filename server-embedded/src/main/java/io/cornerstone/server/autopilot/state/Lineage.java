package io.cornerstone.server.autopilot.state;

/**
 * Tells the histories of one cluster id apart. Both values are wall-clock milliseconds, raised if
 * necessary so that they grow within one history. They are 0 if unknown.
 *
 * @param recoveredAt when the cluster was last recovered from a lost majority
 * @param resumedAt when the cluster last began to serve, at first or after a break
 */
public record Lineage(long recoveredAt, long resumedAt) implements Comparable<Lineage> {
  public static final Lineage UNKNOWN = new Lineage(0, 0);

  public Lineage recovered(long wallMillis) {
    return new Lineage(next(wallMillis), resumedAt);
  }

  public Lineage resumed(long wallMillis) {
    return new Lineage(recoveredAt, next(wallMillis));
  }

  private long next(long wallMillis) {
    return Math.max(wallMillis, Math.max(recoveredAt, resumedAt) + 1);
  }

  /** Is positive if this history has a later recovery than the other, and 0 for the same one. */
  public int compareRecovery(Lineage other) {
    return Long.compare(recoveredAt, other.recoveredAt);
  }

  @Override
  public int compareTo(Lineage other) {
    return recoveredAt != other.recoveredAt
        ? Long.compare(recoveredAt, other.recoveredAt)
        : Long.compare(resumedAt, other.resumedAt);
  }
}
