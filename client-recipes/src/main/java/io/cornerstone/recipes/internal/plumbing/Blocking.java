package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.context.Execution;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** Waits for asynchronous calls, for the blocking methods of the API. */
public final class Blocking {
  private static final Log LOG = Log.of(Blocking.class);

  private Blocking() {}

  /** Waits for a call, and throws its failure unwrapped. A wait that fails cancels the call. */
  @CanIgnoreReturnValue
  public static <T> T get(Client client, CompletableFuture<T> call) throws InterruptedException {
    try {
      Deadline.never(client).await(call);
    } catch (InterruptedException e) {
      call.cancel(true);
      throw e;
    } catch (RuntimeException | Error e) {
      abandon(call, e);
    }
    return result(call);
  }

  /** As {@link #get}, but an interrupt does not end the wait; it stays set. */
  public static <T> T getUninterruptibly(Client client, CompletableFuture<T> call) {
    try {
      awaitCluster(call, Deadline.never(client));
    } catch (RuntimeException | Error e) {
      abandon(call, e);
    }
    return result(call);
  }

  /**
   * As {@link Deadline#awaitUninterruptibly}, for a request that a recipe has sent on a thread of
   * the user. The work of that thread is not reported as stuck for this wait.
   */
  @CanIgnoreReturnValue
  public static boolean awaitCluster(CompletableFuture<?> request, Deadline deadline) {
    try (Registration _ = Execution.beginClusterWait()) {
      return deadline.awaitUninterruptibly(request);
    }
  }

  private static <T> T result(CompletableFuture<T> call) {
    try {
      return Waiting.join(call);
    } catch (CompletionException e) {
      throw unchecked(e);
    }
  }

  /**
   * Cancels a call whose wait has failed, and throws that failure. Returns if the call already has
   * a result, because that may be a hold, which needs its owner.
   */
  private static void abandon(CompletableFuture<?> call, Throwable failure) {
    if (call.cancel(true) || call.isCompletedExceptionally()) {
      throw unchecked(failure);
    }
    LOG.warn("a wait has failed after its result had arrived; the call goes on", failure);
  }

  /**
   * Waits for a call. A timeout, an interrupt and any other failure of the wait cancel it. If the
   * result arrives at the same moment, it is returned, so that no hold is left without an owner.
   *
   * @throws TimeoutException also if the call fails with it
   * @throws CompletionException for any other failure
   */
  @CanIgnoreReturnValue
  public static <T> T await(CompletableFuture<T> call, Deadline deadline)
      throws InterruptedException, TimeoutException {
    try {
      if (!deadline.await(call) && call.cancel(true)) {
        throw new TimeoutException("not done within " + Durations.text(deadline.timeout()));
      }
    } catch (InterruptedException e) {
      if (call.cancel(true)) {
        throw e;
      }
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      abandon(call, e);
    }
    try {
      return Waiting.join(call);
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException late) {
        throw late;
      }
      throw e;
    }
  }

  /** The failure of a future, for a method that throws it unwrapped. */
  public static RuntimeException unchecked(Throwable failure) {
    Throwable cause = Failures.unwrap(failure);
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException runtime ? runtime : new IllegalStateException(cause);
  }

  /**
   * Waits until something is closed, at most for the client's call timeout. Ignores failures:
   * remaining keys are deleted with the session's lease.
   */
  public static void awaitEnd(Client client, CompletableFuture<?> closing) {
    awaitCluster(closing, Deadline.ofCall(client));
  }

  /**
   * Waits for a release, at most for the client's call timeout.
   *
   * @throws CompletionException if the cluster refuses it
   */
  public static void awaitRelease(Client client, CompletableFuture<?> release) {
    if (awaitCluster(release, Deadline.ofCall(client))) {
      Waiting.join(release);
    }
  }
}
