package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.sync.ShardedCounter;
import java.util.List;

/**
 * A {@link ShardedCounter} of a {@link Coordinator}. An addition that throws {@link
 * IndeterminateException} or is interrupted may have taken effect.
 */
public final class CoordinatedShardedCounter {
  private final Context context;
  private final SharedStates.Handle<ShardedCounter> shared;

  CoordinatedShardedCounter(Context context, String name, int shards) {
    ShardedCounter checked = new ShardedCounter(context.client(), name, shards);
    this.context = context;
    this.shared =
        context.states().handle(List.of(ShardedCounter.class, name, shards), () -> checked);
  }

  /** The current number; 0 at first. */
  public long get() throws InterruptedException {
    return context.get(async().get());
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

  /** The asynchronous recipe. */
  public ShardedCounter async() {
    return shared.get();
  }
}
