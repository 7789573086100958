package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.EtcdError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats an idempotent request until the cluster responds. The client itself only retries reads
 * and requests that were never sent; the writes of the recipes are idempotent, so they are retried
 * here.
 */
public final class Retry<T> {
  private static final long PAUSE_MILLIS = 50;
  private static final long PAUSE_MILLIS_MAX = 1_600;

  private final Client client;
  private final Supplier<CompletableFuture<T>> request;
  private final Predicate<Throwable> shouldAbort;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private long pauseMillis = PAUSE_MILLIS; // Attempts follow one another.

  private Retry(
      Client client, Supplier<CompletableFuture<T>> request, Predicate<Throwable> shouldAbort) {
    this.client = client;
    this.request = request;
    this.shouldAbort = shouldAbort;
  }

  /**
   * Sends a request, and repeats it after transient failures and unknown outcomes.
   *
   * @param shouldAbort asked after a transient failure, and again before the next attempt; if true,
   *     the returned future fails with that failure
   */
  public static <T> CompletableFuture<T> untilAnswered(
      Client client, Supplier<CompletableFuture<T>> request, Predicate<Throwable> shouldAbort) {
    Retry<T> retry = new Retry<>(client, request, shouldAbort);
    retry.attempt();
    return retry.result;
  }

  /** Returns the original failure of a future, without {@link CompletionException}. */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  private void attempt() {
    var unused =
        request
            .get()
            .whenComplete(
                (answer, failure) -> {
                  if (failure == null) {
                    result.complete(answer);
                  } else {
                    failed(unwrap(failure));
                  }
                });
  }

  private void failed(Throwable failure) {
    if (!mayRepeat(failure) || shouldAbort.test(failure)) {
      result.completeExceptionally(failure);
      return;
    }
    long pause = pauseMillis;
    pauseMillis = Math.min(2 * pause, PAUSE_MILLIS_MAX);
    Delays.after(Duration.ofMillis(pause), client.callbackExecutor())
        .execute(
            () -> {
              if (shouldAbort.test(failure)) {
                result.completeExceptionally(failure);
              } else {
                attempt();
              }
            });
  }

  private static boolean mayRepeat(Throwable failure) {
    return failure instanceof EtcdException e
        && (e.isTransient() || (e instanceof IndeterminateException && !isFull(e)));
  }

  private static boolean isFull(EtcdException failure) {
    return failure.error().filter(error -> error == EtcdError.NO_SPACE).isPresent();
  }
}
