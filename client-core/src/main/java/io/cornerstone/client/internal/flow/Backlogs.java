package io.cornerstone.client.internal.flow;

/** The bounds of what may wait for a slow listener of a watcher or a cache. */
public final class Backlogs {
  /** The default bound of the keys and values. */
  public static final long BYTES_MAX = 16 << 20;

  private Backlogs() {}

  /** Returns the bound in bytes. It grows in proportion if the user raises the bound in items. */
  public static long bytesMax(int itemsMax, int itemsMaxDefault) {
    return Math.max(BYTES_MAX, BYTES_MAX * itemsMax / itemsMaxDefault);
  }
}
