package io.cornerstone.recipes.lock.internal;

import com.google.common.collect.MapMaker;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.commit.LockScope;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.lock.internal.thread.KeepableLock;
import io.cornerstone.recipes.lock.internal.thread.KeepableLock.KeptEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The locks of one coordinator that outlast their work, because a database transaction keeps them.
 * Its thread stays their owner, and can enter them again. Thread-safe.
 */
public final class KeptLocks {
  private static final Log LOG = Log.of(KeptLocks.class);

  private final Map<Thread, Queue<ClusterLock>> byThread =
      new MapMaker().concurrencyLevel(1).weakKeys().makeMap();

  KeptLocks() {}

  public static KeptLocks of(Context context) {
    return OpenHolds.of(context).kept();
  }

  /** Keeps a lock that the calling thread holds, until any thread closes the result, once. */
  public Registration keep(ClusterLock cluster, KeepableLock<?> lock) {
    List<KeptEntry> entries = lock.keep();
    Queue<ClusterLock> ofThread =
        byThread.computeIfAbsent(Thread.currentThread(), absent -> new ConcurrentLinkedQueue<>());
    ofThread.add(cluster);
    return () -> {
      ofThread.remove(cluster);
      entries.forEach(entry -> leave(cluster, entry));
    };
  }

  /** The outcome of the transaction is final, so nothing may be thrown at its caller. */
  private static void leave(ClusterLock cluster, KeptEntry entry) {
    try {
      if (!entry.leave()) {
        LOG.warn("a transaction has ended: {} was lost before it was released", cluster.title());
      }
    } catch (RuntimeException e) {
      LOG.warn("a transaction has ended, and the release of {} has failed", cluster.title(), e);
    }
  }

  /**
   * Hands a lock whose work has just ended to a transaction. Work that has not begun, or has
   * released the lock itself, leaves nothing to protect.
   */
  public void keepAfter(
      LockedRun run,
      Acquisition acquisition,
      ClusterLock cluster,
      KeepableLock<?> lock,
      LockScope transaction) {
    if (run.hasEndedUnderHold() || run.isLost()) {
      Use use = new Use(acquisition, cluster.title(), run.isLost());
      transaction.keep(use, () -> new InTransaction(cluster.client(), use, keep(cluster, lock)));
    }
  }

  /**
   * @param wasLost whether the work was stopped for a hold that was uncertain, even if only briefly
   */
  private record Use(Acquisition acquisition, String title, boolean wasLost) {}

  private static final class InTransaction implements LockScope.Kept {
    private final Client client;
    private final Use use;
    private final Registration entry;

    /** A commit checks twice, and asks the cluster once. */
    private boolean hasAsked;

    private boolean isDeleted;

    InTransaction(Client client, Use use, Registration entry) {
      this.client = client;
      this.use = use;
      this.entry = entry;
    }

    private boolean isLost() {
      return use.wasLost() || isDeleted || !use.acquisition().hold().isHeld();
    }

    @Override
    public void requireHeld() {
      if (!hasAsked && !isLost()) {
        hasAsked = true;
        isDeleted = isDeleted(client, use.acquisition().hold());
      }
      if (isLost()) {
        throw new HoldLostException(
            "the transaction is rolled back, because its hold has ended: " + use.title());
      }
    }

    @Override
    public void release() {
      entry.close();
    }
  }

  /**
   * Finds a deletion that no watch has reported yet, as a release would. Without an answer, only
   * the guaranteed time of the hold decides.
   */
  private static boolean isDeleted(Client client, Hold hold) {
    // Without a read in it, a member that lags could answer the transaction by itself.
    CompletableFuture<TxnResult> check =
        client.txn().guardedBy(hold).then(Op.get(hold.key())).commit();
    return Blocking.awaitCluster(check, Deadline.ofCall(client))
        && !check.isCompletedExceptionally()
        && !Waiting.join(check).succeeded();
  }

  /** Names the transaction of the calling thread, if it keeps one of the names of a lock. */
  Optional<String> obstacleTo(ClusterLock wanted) {
    Queue<ClusterLock> ofThread = byThread.get(Thread.currentThread());
    return ofThread == null
        ? Optional.empty()
        : ofThread.stream()
            .filter(wanted::overlaps)
            .findFirst()
            .map(kept ->
                "the transaction of this thread keeps %s until it ends"
                    .formatted(Printable.of(kept.title())));
  }
}
