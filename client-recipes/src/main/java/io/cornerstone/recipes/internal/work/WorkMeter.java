package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Measures one run of the user's work for the observers of a client. A run counts once: as
 * complete, as failed or as cut off. Work that has never begun, or was postponed, does not count.
 */
final class WorkMeter {
  /** Measures nothing. */
  static final WorkMeter NONE = new WorkMeter(null);

  private record Start(RecipeObserver observer, Environment environment, WorkId id, long nanos) {}

  private final @Nullable Start start;
  private final AtomicBoolean hasCounted = new AtomicBoolean();

  private WorkMeter(@Nullable Start start) {
    this.start = start;
  }

  /** Measures from now on, if the client has an observer. */
  static WorkMeter start(Client client, WorkId id) {
    Environment environment = Environment.of(client);
    return client
        .recipeObserver()
        .map(observer -> new WorkMeter(new Start(observer, environment, id, environment.nanos())))
        .orElse(NONE);
  }

  /** Counts the run. Only the first call has an effect. */
  void count(WorkEnd end) {
    if (start == null || !hasCounted.compareAndSet(false, true)) {
      return;
    }
    String kind = start.id().kind().recipe().label();
    Duration took = Duration.ofNanos(start.environment().nanos() - start.nanos());
    String name = start.id().name();
    switch (end) {
      case WorkEnd.Returned() -> start.observer().handlerEnded(kind, name, took, false);
      case WorkEnd.Failed _ -> start.observer().handlerEnded(kind, name, took, true);
      case WorkEnd.CutOff cutOff when cutOff.hasBegun() ->
          start.observer().handlerCutOff(kind, name, took);
      case WorkEnd.CutOff _, WorkEnd.Postponed _ -> {}
    }
  }
}
