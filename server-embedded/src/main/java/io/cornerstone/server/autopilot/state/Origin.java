package io.cornerstone.server.autopilot.state;

/**
 * Describes what the store of each founder holds before the first write.
 *
 * @param revision the store starts at this revision or above; 0 for etcd's first revision
 * @param snapshot the name of the snapshot file that fills it; empty for none
 */
public record Origin(long revision, String snapshot) {
  /**
   * This is an empty store at the first revision. A stored state without an origin has this one.
   */
  public static final Origin NONE = new Origin(0, "");
}
