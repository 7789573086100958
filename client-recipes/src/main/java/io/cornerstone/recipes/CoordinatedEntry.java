package io.cornerstone.recipes;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.coordinator.Scope;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An instance of a service, a member of a group, or a key that a {@link Coordinator} keeps in the
 * cluster. It comes back with its last value after each lost session, until it or the coordinator
 * is closed.
 *
 * @param <T> the type of the value
 */
public final class CoordinatedEntry<T> implements Registration {
  private final Scope scope;
  private final Registration part;
  private final Function<T, CompletableFuture<?>> updater;

  private CoordinatedEntry(
      Scope scope, Registration part, Function<T, CompletableFuture<?>> updater) {
    this.scope = scope;
    this.part = part;
    this.updater = updater;
  }

  static <T> CoordinatedEntry<T> start(
      Scope scope,
      CompletableFuture<?> stored,
      Function<T, CompletableFuture<?>> updater,
      Supplier<CompletableFuture<?>> closer)
      throws InterruptedException {
    Registration part = scope.add(Scope.Phase.UNREGISTER, closer);
    scope.settleOrClose(stored, part);
    return new CoordinatedEntry<>(scope, part, updater);
  }

  /**
   * Changes the value. Waits for the cluster at most for one call timeout, and continues in the
   * background, also after an interrupt.
   */
  public void update(T value) throws InterruptedException {
    scope.settle(updater.apply(value));
  }

  /** Removes the entry. Waits for that at most for the close timeout. Idempotent. */
  @Override
  public void close() {
    part.close();
  }
}
