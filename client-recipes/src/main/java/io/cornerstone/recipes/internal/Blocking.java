package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.ReleaseOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits for asynchronous calls, for the blocking methods of the API. */
public final class Blocking {
  private Blocking() {}

  /**
   * Waits until something is closed, at most for the client's call timeout. Ignores failures:
   * remaining keys are deleted with the session's lease.
   */
  public static void awaitEnd(Client client, CompletableFuture<?> closing) {
    long timeoutMillis = client.config().callTimeout().toMillis();
    var unused =
        closing
            .handle((done, failure) -> true)
            .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS)
            .join();
  }

  /**
   * Waits for a release, at most for the client's call timeout.
   *
   * @throws java.util.concurrent.CompletionException if the cluster refuses it
   */
  public static void awaitRelease(Client client, CompletableFuture<ReleaseOutcome> release) {
    long timeoutMillis = client.config().callTimeout().toMillis();
    var unused =
        release
            .thenApply(outcome -> true)
            .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS)
            .join();
  }
}
