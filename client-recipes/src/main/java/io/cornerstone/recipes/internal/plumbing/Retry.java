package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an idempotent request until the cluster responds, with a {@link Backoff}. The client
 * itself only retries reads and requests that were never sent; the writes of the recipes are
 * idempotent, so they are retried here.
 */
public final class Retry<T> {
  private static final Duration PAUSE_FIRST = Duration.ofMillis(50);
  private static final Duration PAUSE_MAX = Duration.ofMillis(1_600);

  private final Environment environment;
  private final Supplier<CompletableFuture<T>> request;
  private final Predicate<Throwable> shouldAbort;
  private final Consumer<Outcome<T>> onOutcome;

  // Attempts follow one another.
  private @Nullable Backoff backoff;
  private @Nullable IndeterminateException doubt;
  private int unusableAnswers;

  private Retry(
      Client client,
      Supplier<CompletableFuture<T>> request,
      Predicate<Throwable> shouldAbort,
      Consumer<Outcome<T>> onOutcome) {
    this.environment = Environment.of(client);
    this.request = request;
    this.shouldAbort = shouldAbort;
    this.onOutcome = onOutcome;
  }

  /**
   * Sends a request, and repeats it after transient failures and unknown outcomes. The returned
   * future never fails.
   *
   * @param shouldAbort asked after a transient failure, and again before the next attempt
   */
  public static <T> CompletableFuture<Outcome<T>> outcome(
      Client client, Supplier<CompletableFuture<T>> request, Predicate<Throwable> shouldAbort) {
    CompletableFuture<Outcome<T>> result = new ParkingFuture<>();
    new Retry<>(client, request, shouldAbort, result::complete).attempt();
    return result;
  }

  /** As {@link #outcome}, for a caller that needs only the response or the last failure. */
  public static <T> CompletableFuture<T> untilAnswered(
      Client client, Supplier<CompletableFuture<T>> request, Predicate<Throwable> shouldAbort) {
    CompletableFuture<T> result = new ParkingFuture<>();
    new Retry<>(
            client,
            request,
            shouldAbort,
            outcome -> outcome.accept(result::complete, result::completeExceptionally))
        .attempt();
    return result;
  }

  private void attempt() {
    var _ =
        request
            .get()
            .whenComplete((response, failure) -> {
              if (failure == null) {
                onOutcome.accept(new Outcome.Answered<>(response, doubt));
              } else {
                failed(Failures.unwrap(failure));
              }
            });
  }

  private void failed(Throwable failure) {
    if (failure instanceof IndeterminateException unknown) {
      doubt = unknown;
    }
    if (!mayRepeat(failure) || shouldAbort.test(failure)) {
      end(failure);
      return;
    }
    if (backoff == null) {
      backoff = new Backoff(environment, PAUSE_FIRST, PAUSE_MAX);
    }
    environment.after(
        backoff.next(),
        () -> {
          if (shouldAbort.test(failure)) {
            end(failure);
          } else {
            attempt();
          }
        });
  }

  private void end(Throwable failure) {
    onOutcome.accept(
        doubt == null ? new Outcome.NotApplied<>(failure) : new Outcome.Unknown<>(failure, doubt));
  }

  /**
   * A write whose response is unusable, for example too large, is repeated once. If it was applied,
   * its conditions then fail, and the other branch shows the result.
   */
  private boolean mayRepeat(Throwable failure) {
    return failure instanceof EtcdException e
        && (e.isTransient()
            || (e instanceof IndeterminateException
                && !Failures.is(e, EtcdError.NO_SPACE)
                && ++unusableAnswers == 1));
  }
}
