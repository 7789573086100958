package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.Arguments;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.sync.Counter;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A {@link Counter} of a {@link Coordinator}. A change that throws {@link IndeterminateException}
 * or is interrupted may have taken effect.
 */
public final class CoordinatedCounter {
  private final Context context;
  private final String name;
  private final SharedStates.Handle<Claimed> shared;

  private record Claimed(Counter counter, Registration claim) {
    CompletableFuture<?> close() {
      claim.close();
      return CompletableFuture.completedFuture(null);
    }
  }

  /** All objects of one name share a recipe, so their concurrent additions share a request. */
  CoordinatedCounter(Context context, String name) {
    this.context = context;
    this.name = Arguments.requireName(name);
    this.shared =
        context
            .states()
            .handle(
                List.of(Counter.class, name),
                () ->
                    new Claimed(
                        new Counter(context.client(), name),
                        context.names().claim(name, NameUse.COUNTER)),
                Claimed::close);
  }

  /** The current number; 0 at first. */
  public long get() throws InterruptedException {
    return context.get(new Counter(context.client(), name).get());
  }

  /** Adds a number, which may be negative, and returns the sum. */
  @CanIgnoreReturnValue
  public long add(long delta) throws InterruptedException {
    return context.get(async().add(delta));
  }

  /** Adds 1, and returns the sum. */
  @CanIgnoreReturnValue
  public long increment() throws InterruptedException {
    return add(1);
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
