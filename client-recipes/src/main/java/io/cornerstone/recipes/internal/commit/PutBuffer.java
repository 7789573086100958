package io.cornerstone.recipes.internal.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Bounds and reports the puts that go on after their callers have returned. The items themselves
 * wait in the producers of their queues, which keep the order and send them in batches.
 * Thread-safe.
 */
final class PutBuffer {
  private static final Log LOG = Log.of(PutBuffer.class);
  private static final long BYTES_MAX = 64L << 20;

  @GuardedBy("this")
  private int itemsMax;

  /** Also counts the puts whose callers still wait. */
  @GuardedBy("this")
  private int items;

  @GuardedBy("this")
  private long bytes;

  /** The number of puts without a caller, by their queue. */
  @GuardedBy("this")
  private final Map<String, Integer> unattended = new TreeMap<>();

  @GuardedBy("this")
  private CompletableFuture<Void> drained = ParkingFuture.completedFuture(null);

  @GuardedBy("this")
  private boolean isClosed;

  synchronized void setItemsMax(int itemsMax) {
    this.itemsMax = itemsMax;
  }

  /** Starts a put without a time limit. Returns empty if the item does not fit. */
  Optional<CompletableFuture<?>> start(DeferredWrite.Item item) {
    if (!reserve(item.bytes())) {
      return Optional.empty();
    }
    CompletableFuture<?> put;
    try {
      put = item.request().get();
    } catch (RuntimeException e) {
      put = ParkingFuture.failedFuture(e);
    }
    var _ = put.whenComplete((id, failure) -> release(item.bytes()));
    return Optional.of(put);
  }

  private synchronized boolean reserve(int size) {
    if (isClosed || items >= itemsMax || bytes + size > BYTES_MAX) {
      return false;
    }
    items++;
    bytes += size;
    return true;
  }

  private synchronized void release(int size) {
    items--;
    bytes -= size;
  }

  /** Takes a started put over from its caller. Returns false if the buffer is closed. */
  boolean keep(String target, CompletableFuture<?> put) {
    boolean isFirst;
    synchronized (this) {
      if (isClosed) {
        return false;
      }
      isFirst = unattended.isEmpty();
      if (isFirst) {
        drained = new ParkingFuture<>();
      }
      unattended.merge(target, 1, Integer::sum);
    }
    if (isFirst) {
      LOG.warn(
          "items of committed transactions wait in memory for the cluster, first for {}", target);
    }
    var _ = put.whenComplete((id, failure) -> ended(target, failure));
    return true;
  }

  private void ended(String target, @Nullable Throwable failure) {
    CompletableFuture<Void> emptied;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      unattended.computeIfPresent(target, (same, count) -> count == 1 ? null : count - 1);
      emptied = unattended.isEmpty() ? drained : null;
    }
    if (failure != null) {
      LOG.error(
          "the database has committed, but a buffered put to {} has failed: {}",
          target,
          Failures.summarize(failure));
    }
    if (emptied != null) {
      LOG.info("no more items of committed transactions wait in memory");
      emptied.complete(null);
    }
  }

  /** Completes when no put without a caller is left. */
  synchronized CompletableFuture<Void> drained() {
    return drained.copy();
  }

  /** Logs what is left. Closing the queues then discards it. */
  void close() {
    StringJoiner left = new StringJoiner(", ");
    synchronized (this) {
      isClosed = true;
      unattended.forEach((target, count) -> left.add(count + " for " + target));
      unattended.clear();
    }
    if (left.length() > 0) {
      LOG.error(
          "the coordinator closes, and items of committed transactions are lost, unless they are on"
              + " their way: {}",
          left);
    }
  }
}
