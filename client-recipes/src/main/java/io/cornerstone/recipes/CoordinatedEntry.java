package io.cornerstone.recipes;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An instance of a service, a member of a group, or a key that a {@link Coordinator} keeps in the
 * cluster. It comes back with its last value after each lost session, until it or the coordinator
 * is closed.
 *
 * <pre>{@code
 * CoordinatedEntry<String> status =
 *     coordinator.ephemeralKey("hosts/host-1", Codec.UTF8, "starting");
 * status.update("ready");
 * }</pre>
 *
 * @param <T> the type of the value
 */
public final class CoordinatedEntry<T> implements Registration {
  private final Context context;
  private final Registration part;
  private final Function<T, CompletableFuture<?>> updater;

  private CoordinatedEntry(
      Context context, Registration part, Function<T, CompletableFuture<?>> updater) {
    this.context = context;
    this.part = part;
    this.updater = updater;
  }

  /** A key that a recipe keeps. */
  record Kept<T>(
      CompletableFuture<?> stored,
      Function<T, CompletableFuture<?>> updater,
      Supplier<CompletableFuture<?>> closer) {}

  static <T> CoordinatedEntry<T> start(
      Context context, String name, NameUse use, Supplier<Kept<T>> recipe)
      throws InterruptedException {
    context.lifecycle().requireOpen();
    Registration claim = context.names().claim(name, use);
    Kept<T> kept;
    try {
      kept = recipe.get();
    } catch (Throwable e) {
      claim.close();
      throw e;
    }
    Registration part =
        context
            .lifecycle()
            .add(
                use == NameUse.SERVICE ? Lifecycle.Phase.UNREGISTER : Lifecycle.Phase.LEAVE,
                () -> {
                  claim.close();
                  return kept.closer().get();
                });
    if (use != NameUse.EPHEMERAL_KEY) {
      var _ = kept.stored().thenRun(() -> context.names().checkOthers(name, use));
    }
    context.waits().settleWrite(kept.stored(), part);
    return new CoordinatedEntry<>(context, part, kept.updater());
  }

  /**
   * Changes the value. Waits for the cluster at most for one call timeout, and continues in the
   * background, also after an interrupt.
   */
  public void update(T value) throws InterruptedException {
    context.waits().settleWrite(updater.apply(value), () -> {});
  }

  /** Removes the entry. Waits for that at most for the close timeout. Idempotent. */
  @Override
  public void close() {
    part.close();
  }
}
