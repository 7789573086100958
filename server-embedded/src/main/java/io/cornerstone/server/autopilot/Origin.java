package io.cornerstone.server.autopilot;

/**
 * What the store of each founder holds before the first write.
 *
 * @param revision the store starts at this revision or above; 0 for etcd's first revision
 * @param snapshot the name of the snapshot file that fills it; empty for none
 */
public record Origin(long revision, String snapshot) {
  /** The only origin that 0.2.0 supports. */
  public static final Origin NONE = new Origin(0, "");
}
