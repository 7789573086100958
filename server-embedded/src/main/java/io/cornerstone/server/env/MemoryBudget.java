package io.cornerstone.server.env;

/**
 * The memory that one member may use, divided into shares. Each part of the member counts what it
 * holds against its own share, so the parts need no common counter, and none can starve another.
 * The shares add up to the total. Those that gain nothing from more memory have a maximum, and the
 * key index gets the rest.
 *
 * <p>The budget is local: it never changes the result of a committed command.
 *
 * @param totalBytes at least {@link #BYTES_MIN}
 */
public record MemoryBudget(long totalBytes) {
  /** The smallest budget, in which the log still holds a request of the default maximum size. */
  public static final long BYTES_MIN = 16L << 20;

  /** The name of the setting, for messages. */
  public static final String SETTING = "memory-budget-bytes";

  private static final long MIB = 1 << 20;

  public MemoryBudget {
    if (totalBytes < BYTES_MIN) {
      throw new IllegalArgumentException(
          "a memory budget must be at least " + BYTES_MIN + " bytes, not " + totalBytes);
    }
  }

  /** Returns the budget for a setting, in which 0 stands for {@link #ofHeap}. */
  public static MemoryBudget of(long settingBytes) {
    return settingBytes == 0 ? ofHeap() : new MemoryBudget(settingBytes);
  }

  /** Returns half of the maximum heap; the other half is for the application and the collector. */
  public static MemoryBudget ofHeap() {
    return new MemoryBudget(Math.max(BYTES_MIN, Runtime.getRuntime().maxMemory() / 2));
  }

  /** Responses that are being built, or wait until their clients accept them. */
  public long responseBytes() {
    return totalBytes / 4;
  }

  /** Events that are being built, or wait in the queues of watch streams. */
  public long watchBytes() {
    return share(16, 256 * MIB);
  }

  /** Entries of the log. */
  public long logBytes() {
    return share(8, 256 * MIB);
  }

  /** Commands that were proposed on this member and are not applied yet. */
  public long pendingBytes() {
    return share(8, 128 * MIB);
  }

  /** Messages and parts of snapshots on their way to other members. */
  public long peerBytes() {
    return share(32, 128 * MIB);
  }

  /** Blocks of the store that were read recently. */
  public long cacheBytes() {
    return share(32, 32 * MIB);
  }

  /** The key index with its revisions, and the leases. */
  public long indexBytes() {
    return totalBytes
        - responseBytes()
        - watchBytes()
        - logBytes()
        - pendingBytes()
        - peerBytes()
        - cacheBytes();
  }

  /**
   * Names a limit for a message: "the 4194304 bytes that memory-budget-bytes=16777216 allows for
   * responses".
   */
  public String describe(long shareBytes, String use) {
    return "the " + shareBytes + " bytes that " + SETTING + "=" + totalBytes + " allows for " + use;
  }

  private long share(int divisor, long bytesMax) {
    return Math.min(totalBytes / divisor, bytesMax);
  }
}
