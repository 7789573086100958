package io.cornerstone.server.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The memory that one member may use. The key index and the clients take what they need, up to
 * their limits. What they leave is for work in progress, of which each kind may use a fixed
 * fraction. So the parts need no common counter, and a part must ask for its limit each time.
 *
 * <p>The members of a JVM that have the default budget {@link #share} it. Their indexes and clients
 * count together, so a member that starts takes nothing from the others before it stores keys.
 *
 * <p>The budget is local: it never changes the result of a committed command. Thread-safe.
 */
public final class MemoryBudget {
  /** The smallest budget, in which the log still holds a request of the default maximum size. */
  public static final long BYTES_MIN = 16L << 20;

  /** The name of the setting, for messages. */
  public static final String SETTING = "memory-budget-bytes";

  private static final long MIB = 1 << 20;

  /** The maximum heap of this JVM. */
  public static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** The heap that the program needs beside its budget and the room for the collector. */
  public static final long PROGRAM_BYTES = 32 * MIB;

  private static final long WORK_BYTES_MIN = 11 * MIB;

  /** Clients get a quarter of the budget; of a small one half, up to this. */
  private static final long CLIENT_BYTES_MIN = 32 * MIB;

  private static final LongSupplier NO_INDEX = () -> 0;

  /** The budgets of the running members of this JVM that have the default. */
  @GuardedBy("MemoryBudget.class")
  private static MemoryBudget[] sharers = {};

  private final long settingBytes; // 0 for the default.
  private final long totalBytes;

  @SuppressWarnings("VolatileArrayField") // Replaced, never changed.
  private volatile MemoryBudget[] group = {this}; // Those that share this budget.

  private final ClientMemory clients = new ClientMemory(this);
  private volatile LongSupplier indexUse = NO_INDEX;
  private volatile @Nullable History history;

  /** The part of a member's index that it can free for the others. Any thread. */
  public interface History {
    long historyBytes();

    /** Completes with whether the index has room, or the member is making some. Never fails. */
    CompletableFuture<Boolean> makeRoomForOthers();
  }

  /**
   * @param settingBytes at least {@link #BYTES_MIN}, or 0 for the default: half of the maximum heap
   */
  public MemoryBudget(long settingBytes) {
    if (settingBytes != 0 && settingBytes < BYTES_MIN) {
      throw new IllegalArgumentException(
          "a memory budget must be at least " + BYTES_MIN + " bytes, not " + settingBytes);
    }
    this.settingBytes = settingBytes;
    this.totalBytes = settingBytes != 0 ? settingBytes : Math.max(BYTES_MIN, HEAP_BYTES / 2);
  }

  /** Returns a default budget. */
  public static MemoryBudget ofHeap() {
    return new MemoryBudget(0);
  }

  /** Joins the other default budgets of this JVM until {@link #leave}, if this is one. */
  public void share() {
    synchronized (MemoryBudget.class) {
      if (settingBytes == 0) {
        regroup(Stream.concat(Arrays.stream(sharers), Stream.of(this)));
      }
    }
  }

  /** Idempotent. */
  public void leave() {
    history = null;
    indexUse = NO_INDEX; // Needs no heap, unlike the rest.
    synchronized (MemoryBudget.class) {
      for (MemoryBudget member : group) {
        member.clients.borrow(clients.borrowedBytes()); // It covers their clients too.
      }
      regroup(Arrays.stream(sharers).filter(other -> other != this));
      if (sharers.length > 0) {
        sharers[0].clients.repay();
      }
      group = new MemoryBudget[] {this};
    }
  }

  @GuardedBy("MemoryBudget.class")
  private static void regroup(Stream<MemoryBudget> members) {
    sharers = members.toArray(MemoryBudget[]::new);
    for (MemoryBudget member : sharers) {
      member.group = sharers;
    }
  }

  /** Returns a budget with the same setting, of which nothing is used. */
  public MemoryBudget unused() {
    return new MemoryBudget(settingBytes);
  }

  /** Makes the limits follow the size of the index. The budget then belongs to that member. */
  public void lendTo(LongSupplier indexBytes) {
    indexUse = indexBytes;
  }

  /** Lets the members that share this budget ask for room, until {@link #leave}. */
  public void offer(History own) {
    history = own;
  }

  /** The histories of the other members that share this budget. */
  public List<History> otherHistories() {
    return Arrays.stream(group)
        .filter(member -> member != this)
        .flatMap(member -> Stream.ofNullable(member.history))
        .toList();
  }

  public long totalBytes() {
    return totalBytes;
  }

  /** Connections, open calls and watchers. */
  public ClientMemory clients() {
    return clients;
  }

  /** Clients always have this much room. */
  long clientShareBytes() {
    return Math.max(totalBytes / 4, Math.min(totalBytes / 2, CLIENT_BYTES_MIN));
  }

  /** The most room that clients may get now. Beyond their share, they let the index double. */
  long clientBytes() {
    final long share = clientShareBytes();
    final long spare = indexBytesOf(totalBytes) - 2 * heldByIndexes();
    return Math.max(share, Math.min((totalBytes - BYTES_MIN) / 8 * 5, share + spare));
  }

  /** The memory for this member's work in progress: what the indexes and the clients leave. */
  public long workBytes() {
    final long besideIndex = totalBytes - cacheBytes() - heldByIndexes();
    final long left = Math.max(besideIndex, totalBytes / 8) - heldByClients();
    return Math.max(WORK_BYTES_MIN, Math.min(left, totalBytes / 4 * 3) / group.length);
  }

  /** Responses and events that are being built, or wait until their clients accept them. */
  public long responseBytes() {
    return workBytes() / 3;
  }

  /** Entries of the log. */
  public long logBytes() {
    return Math.min(workBytes() / 6, 256 * MIB);
  }

  /** Commands that were proposed on this member and are not applied yet. */
  public long pendingBytes() {
    return Math.min(workBytes() / 6, 128 * MIB);
  }

  /** Large requests in progress. Further ones wait, so that their commands are not refused. */
  public long requestBytes() {
    return pendingBytes() / 2;
  }

  /** The beginnings of requests that wait for room, which are network buffers. */
  public long waitingBytes() {
    return totalBytes / 3 / group.length;
  }

  /**
   * A queue of messages from or to other members. Its content is on the way from or to the log and
   * the pending commands, of up to two members, and the entries in flight.
   */
  public long queueBytes() {
    return Math.min(pendingBytes() * 9 / 4, 128 * MIB);
  }

  /** Blocks of the store that were read recently. */
  public long cacheBytes() {
    return cacheBytesOf(totalBytes);
  }

  /** The most that the key index with its revisions, and the leases, may use now. */
  public long indexBytes() {
    return Math.max(0, indexBytesOf(totalBytes) - takenByOtherMembers() - borrowedByClients());
  }

  /**
   * The limit of the index leaves one member a cache and room for work. Those of each further
   * member count as its index grows, so all members reach their limits together.
   */
  private long takenByOtherMembers() {
    long bytes = 0;
    long largestRoom = 0;
    for (MemoryBudget member : group) {
      final long index = member.indexUse.getAsLong();
      final long room = Math.min(index, WORK_BYTES_MIN + cacheBytes());
      bytes += room + (member == this ? 0 : index);
      largestRoom = Math.max(largestRoom, room);
    }
    return bytes - largestRoom;
  }

  private long heldByIndexes() {
    long bytes = 0;
    for (MemoryBudget member : group) {
      bytes += member.indexUse.getAsLong();
    }
    return bytes;
  }

  long heldByClients() {
    long bytes = 0;
    for (MemoryBudget member : group) {
      bytes += member.clients.heldBytes();
    }
    return bytes;
  }

  /** What each member has borrowed covers the clients of all. */
  long borrowedByClients() {
    long bytes = 0;
    for (MemoryBudget member : group) {
      bytes = Math.max(bytes, member.clients.borrowedBytes());
    }
    return bytes;
  }

  /** Gives the index back what the clients have borrowed beyond this. */
  void limitBorrowing(long bytesMax) {
    for (MemoryBudget member : group) {
      member.clients.limitBorrowing(bytesMax);
    }
  }

  /** Names the limit that an index of this size has reached, and the remedies, for a message. */
  public String describeFullIndex(long usedBytes) {
    final long lent = borrowedByClients();
    final String cause =
        lent == 0
            ? "; "
            : ", since watchers, calls and connections have borrowed "
                + lent
                + " bytes; close some of those, ";
    final long mib = budgetFor((usedBytes + takenByOtherMembers() + lent) / 4 * 5) / MIB;
    final boolean isShared = group.length > 1;
    final String remedy =
        isShared
            ? "run the JVM with -Xmx%sm".formatted(2 * mib)
            : ("raise the budget to %s MiB: the default with -Xmx%sm, or with -Xmx%sm for each"
                    + " embedded member")
                .formatted(mib, (mib + 2) / 3 * 4 + PROGRAM_BYTES / MIB, 2 * mib);
    return "keys, revisions and leases have reached "
        + describe(indexBytes(), isShared ? "them beside the other members of this JVM" : "them")
        + cause
        + "delete and compact, or "
        + remedy;
  }

  /**
   * Names a limit for a message: "the 4194304 bytes that memory-budget-bytes=16777216 allows for
   * responses".
   */
  public String describe(long limitBytes, String use) {
    return "the %s bytes that %s=%s allows for %s".formatted(limitBytes, SETTING, totalBytes, use);
  }

  /** The smallest multiple of the minimum budget in which an index fits. */
  private static long budgetFor(long indexBytes) {
    long total = BYTES_MIN;
    while (indexBytesOf(total) < indexBytes) {
      total += BYTES_MIN;
    }
    return total;
  }

  private static long indexBytesOf(long total) {
    return total - cacheBytesOf(total) - Math.max(WORK_BYTES_MIN, total / 8);
  }

  private static long cacheBytesOf(long total) {
    return Math.min(total / 32, 32 * MIB);
  }
}
