package io.cornerstone.server.request;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.mvcc.Engine.ClosedEngineException;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.refusal.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A read. A linearizable one first waits for a read index, and until that index is applied.
 *
 * @param place where its computation runs
 * @param startNanos time of arrival on the monotonic clock
 */
public record PendingRead<T>(
    Place place, Supplier<T> computation, long startNanos, CompletableFuture<T> result) {
  private static final int ATTEMPTS_MAX = 3;

  /** Where a read's computation runs. */
  public enum Place {
    /** Short reads: on the caller's thread, or on the apply thread if the read had to wait. */
    ANY,
    /** On the apply thread: linearizable reads of state that this thread owns. */
    APPLY,
    /** On a reader thread: reads that may be long. */
    READER
  }

  /** Whether the caller has an answer or has cancelled the read. */
  public boolean isOver() {
    return result.isDone();
  }

  /**
   * Runs the computation unless the read {@link #isOver}. The computation must look up the store
   * itself, since a snapshot may replace it.
   *
   * @param fault receives unexpected exceptions
   */
  public void run(Consumer<Throwable> fault) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX && !isOver(); attempt++) {
      try {
        result.complete(computation.get());
        return;
      } catch (RefusedException | ReadAllowance.ExceededException e) {
        result.completeExceptionally(e);
        return;
      } catch (ClosedEngineException e) {
        // Replaced by a snapshot, or the member stops; the next attempt sees which.
        continue;
      } catch (RuntimeException e) {
        refuse(EtcdError.STOPPED);
        fault.accept(e);
        return;
      }
    }
    refuse(EtcdError.STOPPED);
  }

  public void refuse(EtcdError error) {
    result.completeExceptionally(new RefusedException(error));
  }
}
