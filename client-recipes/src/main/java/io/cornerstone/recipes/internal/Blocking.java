package io.cornerstone.recipes.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Waits for asynchronous calls, for the blocking methods of the API. */
public final class Blocking {
  private Blocking() {}

  /** Waits for a call, and throws its failure unwrapped. An interrupt cancels the call. */
  @CanIgnoreReturnValue
  public static <T> T get(Client client, CompletableFuture<T> call) throws InterruptedException {
    try {
      Deadline.never(client).await(call);
      return call.join();
    } catch (InterruptedException e) {
      call.cancel(true);
      throw e;
    } catch (CompletionException e) {
      throw unchecked(e);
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
    Deadline.ofCall(client).awaitUninterruptibly(closing);
  }

  /**
   * Waits for a release, at most for the client's call timeout.
   *
   * @throws CompletionException if the cluster refuses it
   */
  public static void awaitRelease(Client client, CompletableFuture<?> release) {
    if (Deadline.ofCall(client).awaitUninterruptibly(release)) {
      release.join();
    }
  }
}
