package io.cornerstone.recipes;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.sync.Counter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A {@link Counter} of a {@link Coordinator}. A change that throws {@link IndeterminateException}
 * or is interrupted may have taken effect.
 *
 * <pre>{@code
 * long visits = coordinator.counter("counters/visits").increment();
 * }</pre>
 */
public final class CoordinatedCounter extends CoordinatedSum {
  private final Context context;

  private final SharedStates.Handle<Claimed> shared;

  private record Claimed(Counter counter, Registration claim) {
    CompletableFuture<?> close() {
      claim.close();
      return ParkingFuture.completedFuture(null);
    }
  }

  private CoordinatedCounter(Context context, String name, SharedStates.Handle<Claimed> shared) {
    super(
        context,
        () -> new Counter(context.client(), name).get(),
        delta -> shared.get().counter().add(delta));
    this.context = context;
    this.shared = shared;
  }

  /** All objects of one name share a recipe, so their concurrent additions share a request. */
  static CoordinatedCounter of(Context context, String name) {
    Supplier<Claimed> opener =
        () ->
            new Claimed(
                new Counter(context.client(), name), context.names().claim(name, NameUse.COUNTER));
    return new CoordinatedCounter(
        context,
        name,
        context.states().handle(List.of(Counter.class, name), opener, Claimed::close));
  }

  /** Replaces the number. */
  public void set(long number) throws InterruptedException {
    context.get(async().set(number));
  }

  /** Replaces the number if it is the expected one, and returns whether it was. */
  public boolean compareAndSet(long expected, long number) throws InterruptedException {
    return context.get(async().compareAndSet(expected, number));
  }

  /** The asynchronous recipe. */
  public Counter async() {
    return shared.get().counter();
  }
}
