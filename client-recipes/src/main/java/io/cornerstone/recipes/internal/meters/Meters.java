package io.cornerstone.recipes.internal.meters;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures waits and holds for the observers of a client. Without one, it is idle. */
public final class Meters {
  private final Client client;
  private final RecipeObserver observer;
  private final long startNanos;

  private Meters(Client client, RecipeObserver observer) {
    this.client = client;
    this.observer = observer;
    this.startNanos = Environment.of(client).nanos();
  }

  private static Optional<Meters> start(Client client) {
    return client.recipeObserver().map(observer -> new Meters(client, observer));
  }

  private Duration elapsed() {
    return Duration.ofNanos(Environment.of(client).nanos() - startNanos);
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
      var _ =
          result.whenComplete((value, failure) -> {
            String outcome = outcome(failure, whenBlocked != null && whenBlocked.equals(value));
            subjects.get().forEach(subject -> meters.waitEnded(subject, outcome));
          });
    }
  }

  private static String outcome(@Nullable Throwable failure, boolean isBlocked) {
    if (failure == null) {
      return isBlocked ? "busy" : "acquired";
    }
    Throwable cause = Failures.unwrap(failure);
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

  /** The end of a hold. Only the first call counts. */
  public interface HoldEnd {
    void ended(Optional<LossCause> loss);
  }

  /** Measures a hold from now on. */
  public static HoldEnd hold(Client client, Subject subject) {
    Meters meters = start(client).orElse(null);
    if (meters == null) {
      return loss -> {};
    }
    String kind = subject.kind().label();
    meters.observer.holdBegan(kind, subject.name());
    AtomicBoolean hasEnded = new AtomicBoolean();
    return loss -> {
      if (hasEnded.compareAndSet(false, true)) {
        meters.observer.holdEnded(
            kind, subject.name(), meters.elapsed(), loss.map(LossCause::name));
      }
    };
  }
}
