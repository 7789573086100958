package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.lock.internal.AwaitedStage;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a method that takes its lock on the calling thread, and keeps it for the method's future.
 */
final class AwaitedFutures {
  private AwaitedFutures() {}

  /**
   * Returns what the method has returned. That can be a future although the method's type does not
   * say so, as with a type variable.
   */
  static @Nullable Object resultOf(
      LockedMethod.Request request, CallerTransaction transaction, HeldCall.Body method)
      throws Throwable {
    HeldCall call = new HeldCall(request.names());
    return request.invoke(call, transaction, () -> runToEnd(request, call, method));
  }

  /**
   * Returns the value of the future of a method with {@code @Async}. It has a thread of its own, on
   * which Spring would wait for the future anyway.
   */
  static @Nullable Object valueOf(
      LockedMethod.Request request, CallerTransaction transaction, HeldCall.Body method)
      throws Throwable {
    HeldCall call = new HeldCall(request.names());
    return request.invoke(
        call,
        transaction,
        () -> {
          if (!(runToEnd(request, call, method) instanceof CompletionStage<?> stage)) {
            return null;
          }
          try {
            return Waiting.get(ParkingFuture.of(stage));
          } catch (ExecutionException e) {
            throw requireNonNull(e.getCause());
          }
        });
  }

  private static @Nullable Object runToEnd(
      LockedMethod.Request request, HeldCall call, HeldCall.Body method) throws Throwable {
    Object result = method.run();
    if (result instanceof CompletionStage<?> stage && !ParkingFuture.of(stage).isDone()) {
      call.markWorkElsewhere();
      AwaitedStage.await(request.client(), stage);
    }
    return result;
  }
}
