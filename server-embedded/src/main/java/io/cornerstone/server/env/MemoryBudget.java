package io.cornerstone.server.env;

import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * The memory that one member may use, divided into shares. Each part of the member counts what it
 * holds against its own share, so the parts need no common counter, and none can starve another.
 *
 * <p>The key index gets the rest, and borrows beyond it: as it grows, the other shares shrink in
 * proportion, down to a reserve that they keep together. A part must therefore ask for its share
 * each time. Only the cache does not lend. The connections, calls and watchers of clients borrow
 * too: always up to a share of their own, and more while the index is small.
 *
 * <p>The budget is local: it never changes the result of a committed command. Thread-safe.
 */
public final class MemoryBudget {
  /** The smallest budget, in which the log still holds a request of the default maximum size. */
  public static final long BYTES_MIN = 16L << 20;

  /** The name of the setting, for messages. */
  public static final String SETTING = "memory-budget-bytes";

  private static final long MIB = 1 << 20;

  /** The reserve is an eighth of the budget, and at least this. */
  private static final long RESERVE_BYTES_MIN = 11 * MIB;

  /** Clients get a quarter of the budget; of a small one half, up to this. */
  private static final long CLIENT_BYTES_MIN = 32 * MIB;

  private final long totalBytes;
  private final long clientShareBytes;
  private final ClientMemory clients;
  private final long lendableBytes; // The sum of the shares that lend, at their full size.
  private volatile LongSupplier indexUse = () -> 0;

  /**
   * @param totalBytes at least {@link #BYTES_MIN}
   */
  public MemoryBudget(long totalBytes) {
    if (totalBytes < BYTES_MIN) {
      throw new IllegalArgumentException(
          "a memory budget must be at least " + BYTES_MIN + " bytes, not " + totalBytes);
    }
    this.totalBytes = totalBytes;
    this.clientShareBytes = Math.max(totalBytes / 4, Math.min(totalBytes / 2, CLIENT_BYTES_MIN));
    this.clients = new ClientMemory(this, clientShareBytes);
    this.lendableBytes = Arrays.stream(Share.values()).mapToLong(s -> s.of(totalBytes)).sum();
  }

  private enum Share {
    RESPONSES(4, Long.MAX_VALUE),
    REQUESTS(8, 256 * MIB),
    WATCH(16, 256 * MIB),
    LOG(8, 256 * MIB),
    PENDING(8, 128 * MIB),
    PEER(32, 128 * MIB);

    private final int divisor;
    private final long bytesMax;

    Share(int divisor, long bytesMax) {
      this.divisor = divisor;
      this.bytesMax = bytesMax;
    }

    long of(long totalBytes) {
      return Math.min(totalBytes / divisor, bytesMax);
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

  /** Makes the shares follow the size of the index. The budget then belongs to that member. */
  public void lendTo(LongSupplier indexBytes) {
    indexUse = indexBytes;
  }

  public long totalBytes() {
    return totalBytes;
  }

  /** Connections, open calls and watchers. */
  public ClientMemory clients() {
    return clients;
  }

  /** The most that clients may take now. Beyond their share, they let the index double. */
  long clientBytes() {
    final long spare = indexShareBytes() - 2 * indexUse.getAsLong();
    return Math.max(
        clientShareBytes, Math.min((totalBytes - BYTES_MIN) / 8 * 5, clientShareBytes + spare));
  }

  /** Large requests, from their first bytes until they are answered. */
  public long requestBytes() {
    return share(Share.REQUESTS);
  }

  /** Responses that are being built, or wait until their clients accept them. */
  public long responseBytes() {
    return share(Share.RESPONSES);
  }

  /** Events that are being built, or wait in the queues of watch streams. */
  public long watchBytes() {
    return share(Share.WATCH);
  }

  /**
   * The decoded events of one revision. Small ones need many times their encoding, but only until
   * they are sent, so they borrow half of what the index and the clients leave.
   */
  public long decodedEventBytes() {
    return freeBytes() / 2;
  }

  /** Entries of the log. */
  public long logBytes() {
    return share(Share.LOG);
  }

  /** Commands that were proposed on this member and are not applied yet. */
  public long pendingBytes() {
    return share(Share.PENDING);
  }

  /** Messages and parts of snapshots on their way to other members. */
  public long peerBytes() {
    return share(Share.PEER);
  }

  /**
   * A queue of messages from or to other members. It has no share of its own, since its content is
   * on the way from or to the log and the pending commands, of up to two members.
   */
  public long queueBytes() {
    return Math.min(2 * pendingBytes() + peerBytes(), 128 * MIB);
  }

  /** Blocks of the store that were read recently. */
  public long cacheBytes() {
    return Math.min(totalBytes / 32, 32 * MIB);
  }

  /** The most that the key index with its revisions, and the leases, may use now. */
  public long indexBytes() {
    return indexShareBytes() - clients.borrowedBytes();
  }

  /** Names the limit that the index has reached, and the remedies, for a message. */
  public String describeFullIndex() {
    final long lent = clients.borrowedBytes();
    final String limit =
        "keys, revisions and leases have reached " + describe(indexShareBytes() - lent, "them");
    return lent == 0
        ? limit + "; delete and compact, or raise the budget"
        : limit
            + ", since watchers, calls and connections have borrowed "
            + lent
            + " bytes; close some of those, delete and compact, or raise the budget";
  }

  private long indexShareBytes() {
    return totalBytes - cacheBytes() - reserveBytes();
  }

  /**
   * Names a limit for a message: "the 4194304 bytes that memory-budget-bytes=16777216 allows for
   * responses".
   */
  public String describe(long shareBytes, String use) {
    return "the " + shareBytes + " bytes that " + SETTING + "=" + totalBytes + " allows for " + use;
  }

  private long reserveBytes() {
    return Math.min(lendableBytes, Math.max(RESERVE_BYTES_MIN, totalBytes / 8));
  }

  private long share(Share share) {
    final long full = share.of(totalBytes);
    final long free = freeBytes();
    return free >= lendableBytes ? full : (long) ((double) full * free / lendableBytes);
  }

  private long freeBytes() {
    final long besideIndex =
        Math.max(totalBytes - cacheBytes() - indexUse.getAsLong(), reserveBytes());
    return Math.max(besideIndex - clients.heldBytes(), RESERVE_BYTES_MIN);
  }
}
