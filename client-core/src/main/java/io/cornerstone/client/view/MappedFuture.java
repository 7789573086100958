package io.cornerstone.client.view;

import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.internal.environment.Completions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Maps the result of a call. Unlike {@code thenApply}, it does not wrap failures in a {@code
 * CompletionException}, and a cancellation cancels the call.
 */
final class MappedFuture {
  private MappedFuture() {}

  static <A, B> CompletableFuture<B> of(
      CompletableFuture<A> call, Function<? super A, ? extends B> map) {
    return of(call, map, failure -> {});
  }

  /** Also passes a failure of the call to an action, before the result fails. */
  static <A, B> CompletableFuture<B> of(
      CompletableFuture<A> call,
      Function<? super A, ? extends B> map,
      Consumer<Throwable> onFailure) {
    CompletableFuture<B> result = call.newIncompleteFuture();
    call.whenComplete((answer, failure) -> {
      if (failure != null) {
        onFailure.accept(Completions.unwrap(failure));
        result.completeExceptionally(Completions.unwrap(failure));
        return;
      }
      try {
        result.complete(map.apply(answer));
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    });
    result.whenComplete((answer, failure) -> {
      if (failure != null) {
        call.cancel(false); // Has no effect if the call itself has failed.
      }
    });
    return result;
  }

  /** As {@link #of}, for a short function without side effects. It saves a switch of threads. */
  static <A, B> CompletableFuture<B> ofPure(
      CompletableFuture<A> call, Function<? super A, ? extends B> map) {
    return call instanceof ClientFuture<A> own ? own.replaceBy(map) : of(call, map);
  }
}
