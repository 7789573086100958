package io.cornerstone.server.env;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Names the limit behind {@code etcdserver: too many requests} in the log. The error itself cannot:
 * clients know from its exact text that the request was not applied. Logs the first refusal, and
 * then ever fewer. Thread-safe.
 */
public final class RefusalLog {
  private static final int INTERVAL_MAX = 1 << 16;
  private static final ServerLog log = ServerLog.of(RefusalLog.class);

  private final MemoryBudget memory;
  private final String use;
  private final AtomicLong count = new AtomicLong();

  /**
   * @param use what the share is for
   */
  public RefusalLog(MemoryBudget memory, String use) {
    this.memory = memory;
    this.use = use;
  }

  public void refused(long shareBytes) {
    final long refusals = count.incrementAndGet();
    if (Long.bitCount(refusals) == 1 || refusals % INTERVAL_MAX == 0) {
      log.warn(
          "too many requests: they exceed {}: refusals={}",
          memory.describe(shareBytes, use),
          refusals);
    }
  }

  /** The number of refusals so far. */
  public long count() {
    return count.get();
  }
}
