package io.cornerstone.recipes.internal.watch;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A listener for new sessions that replaces its key before the lease of a lost session is revoked,
 * so that watchers see no gap. It gets the same session again when all other listeners get it.
 *
 * @param <S> the session, whose package is above this one
 */
public interface Handover<S> extends Consumer<S> {
  /** Must not block. The result completes when the cluster has answered. */
  CompletableFuture<?> handOver(S next);

  /** Combines a listener with its handover. */
  static <S> Handover<S> of(Consumer<S> listener, Function<S, CompletableFuture<?>> handover) {
    return new Handover<>() {
      @Override
      public void accept(S next) {
        listener.accept(next);
      }

      @Override
      public CompletableFuture<?> handOver(S next) {
        return handover.apply(next);
      }
    };
  }
}
