package io.cornerstone.recipes.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.context.WorkContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Workers that follow one another and share one concurrency, such as those of a listener that is
 * paused and resumed. A handler can outlast the closing of its worker. So a {@linkplain Lanes lane}
 * needs a permit of the series before it takes an item, and keeps that permit until it ends.
 * Thread-safe.
 */
public final class WorkerSeries {
  private final int concurrency;
  private final boolean isOfListener;

  @GuardedBy("this")
  private int free;

  @GuardedBy("this")
  private final SequencedSet<CompletableFuture<Void>> waiting = new LinkedHashSet<>();

  @GuardedBy("this")
  private final Set<Lanes<?>> unfinished = new LinkedHashSet<>();

  /**
   * A handler whose workers form a series. The public API of a queue has no such parameter, and an
   * accessor would bypass the mock of a queue in a user's test.
   */
  public interface Member {
    WorkerSeries series();
  }

  public WorkerSeries(int concurrency) {
    this(concurrency, false);
  }

  private WorkerSeries(int concurrency, boolean isOfListener) {
    this.concurrency = concurrency;
    this.free = concurrency;
    this.isOfListener = isOfListener;
  }

  /** Creates the series of a queue listener of the Spring starter. */
  public static WorkerSeries ofListener(int concurrency) {
    return new WorkerSeries(concurrency, true);
  }

  /** Whether the caller is a part of a call of any listener. Its interceptors are such parts. */
  public static boolean isCallerListener() {
    return WorkContext.current().all(WorkerSeries.class).stream().anyMatch(one -> one.isOfListener);
  }

  int concurrency() {
    return concurrency;
  }

  /** Returns the lanes of the workers that have not ended, closed or not, in the order of start. */
  public synchronized List<Lanes<?>> unfinished() {
    return List.copyOf(unfinished);
  }

  synchronized void add(Lanes<?> worker) {
    unfinished.add(worker);
  }

  synchronized void remove(Lanes<?> worker) {
    unfinished.remove(worker);
  }

  /** Completes when the caller has a permit. Cancelling the result ends the wait. */
  synchronized CompletableFuture<Void> acquire() {
    if (free > 0) {
      free--;
      return ParkingFuture.completedFuture(null);
    }
    CompletableFuture<Void> permit = new ParkingFuture<>();
    waiting.add(permit);
    var _ = permit.whenComplete((granted, cancelled) -> forget(permit));
    return permit;
  }

  /** Passes a permit to the lane that has waited longest, or keeps it for a later one. */
  void release() {
    CompletableFuture<Void> next;
    do {
      next = nextOrKeep();
    } while (next != null && !next.complete(null));
  }

  private synchronized @Nullable CompletableFuture<Void> nextOrKeep() {
    if (waiting.isEmpty()) {
      free++;
      return null;
    }
    CompletableFuture<Void> first = waiting.getFirst();
    waiting.remove(first);
    return first;
  }

  private synchronized void forget(CompletableFuture<Void> permit) {
    waiting.remove(permit);
  }
}
