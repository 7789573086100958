package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures waits, holds and handlers for the observers of a client. Without one, it is idle. */
public final class Meters {
  private final Client client;
  private final RecipeObserver observer;
  private final long startNanos;

  private Meters(Client client, RecipeObserver observer) {
    this.client = client;
    this.observer = observer;
    this.startNanos = Delays.nanos(client.callbackExecutor());
  }

  private static Optional<Meters> start(Client client) {
    return client.recipeObserver().map(observer -> new Meters(client, observer));
  }

  private Duration elapsed() {
    return Duration.ofNanos(Delays.nanos(client.callbackExecutor()) - startNanos);
  }

  /**
   * Measures a request from now on.
   *
   * @param whenBlocked the result of an attempt that found no room; null for a request that waits
   */
  public static <T> void request(
      Client client,
      Supplier<List<Subject>> subjects,
      CompletableFuture<T> result,
      @Nullable T whenBlocked) {
    Meters meters = start(client).orElse(null);
    if (meters != null) {
      var unused =
          result.whenComplete(
              (value, failure) -> {
                String outcome = outcome(failure, whenBlocked != null && whenBlocked.equals(value));
                subjects.get().forEach(subject -> meters.waitEnded(subject, outcome));
              });
    }
  }

  private static String outcome(@Nullable Throwable failure, boolean isBlocked) {
    if (failure == null) {
      return isBlocked ? "busy" : "acquired";
    }
    Throwable cause = Retry.unwrap(failure);
    return cause instanceof TimeoutException || cause instanceof CancellationException
        ? "abandoned"
        : "failed";
  }

  private void waitEnded(Subject subject, String outcome) {
    observer.waitEnded(subject.kind().label(), subject.name(), elapsed(), outcome);
    if (subject.kind() == RecipeKind.ELECTION && outcome.equals("acquired")) {
      observer.leaderChanged(subject.name());
    }
  }

  /**
   * Measures a hold from now on.
   *
   * @param lost completes before {@code over}, if the hold is lost before its release begins
   * @param deleted true before {@code over} completes, if the release has found and deleted the key
   */
  public static void hold(
      Session session,
      Subject subject,
      CompletableFuture<?> over,
      CompletableFuture<LossCause> lost,
      CompletableFuture<Boolean> deleted) {
    Meters meters = start(session.client()).orElse(null);
    if (meters != null) {
      meters.observer.holdBegan(subject.kind().label(), subject.name());
      var unused =
          over.thenRun(
              () ->
                  meters.observer.holdEnded(
                      subject.kind().label(),
                      subject.name(),
                      meters.elapsed(),
                      loss(session, lost, deleted.getNow(false)).map(LossCause::name)));
    }
  }

  /** In an outage the release begins first, and the session is lost while it is on its way. */
  private static Optional<LossCause> loss(
      Session session, CompletableFuture<LossCause> lost, boolean wasDeleted) {
    if (lost.isDone()) {
      return Optional.of(lost.join());
    }
    LeaseState state = session.state();
    if (!wasDeleted && state instanceof LeaseState.Lost) {
      return Optional.of(LossCause.SESSION_ENDED);
    }
    return wasDeleted || state.isFinal() ? Optional.empty() : Optional.of(LossCause.KEY_DELETED);
  }

  /** The end of a handler's run. */
  public interface Run {
    void ended(boolean hasFailed);
  }

  /** Measures a handler from now on. */
  public static Run handler(Client client, String kind, String name) {
    Meters meters = start(client).orElse(null);
    return meters == null
        ? hasFailed -> {}
        : hasFailed -> meters.observer.handlerEnded(kind, name, meters.elapsed(), hasFailed);
  }
}
