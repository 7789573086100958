package io.cornerstone.client.internal.scan;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap of what clients join from several messages: the pages of reads, and the fragments
 * of revisions. A server's limits bound only each message. Thread-safe.
 */
public final class JoinBudget {
  /**
   * All clients share the heap. The other half is left to the application, and to a member in the
   * same JVM.
   */
  public static final JoinBudget OF_JVM = new JoinBudget(Runtime.getRuntime().maxMemory() / 2);

  private final long bytesMax;
  private final AtomicLong claimedBytes = new AtomicLong();

  public JoinBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Whether this much fits once all other claims are released. */
  public boolean fitsAlone(long bytes) {
    return bytes <= bytesMax;
  }

  /** Names the limit in an error. */
  public String describe() {
    return "the %s bytes that large reads and revisions may take together, half of the client's heap"
        .formatted(bytesMax);
  }

  /** Returns an empty claim. */
  public Claim claim() {
    return new Claim();
  }

  /** The part of one read or revision. One thread uses it at a time. */
  public final class Claim {
    private long bytes;

    private Claim() {}

    /** Returns false if that does not fit. The claim is then empty, so that others can finish. */
    public boolean resize(long newBytes) {
      long before = bytes;
      long others =
          claimedBytes.getAndUpdate(all -> all - before + granted(all - before, newBytes)) - before;
      bytes = granted(others, newBytes);
      return bytes == newBytes;
    }

    private long granted(long others, long wanted) {
      return fitsAlone(others + wanted) ? wanted : 0;
    }

    public void release() {
      resize(0);
    }
  }
}
