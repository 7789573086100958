package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Takes a lock for each subscription to a {@link Mono}. Needs Reactor. */
final class LockedMonos {
  private LockedMonos() {}

  /**
   * @param refusesTransactions whether a subscriber in a reactive transaction is refused: the lock
   *     would end before its commit
   */
  static Object of(
      AsyncLocks locks,
      AsyncLocks.Locking locking,
      MethodInvocation invocation,
      boolean refusesTransactions) {
    return Mono.create(
        sink -> {
          ContextView context = sink.contextView();
          if (refusesTransactions && Transactions.isReactiveActive(context::getOrEmpty)) {
            sink.error(
                new IllegalStateException(
                    "the lock of "
                        + invocation.getMethod().getName()
                        + " would end before the caller's reactive transaction; put @UnderLock on the method that begins the transaction"));
            return;
          }
          CompletableFuture<Void> cancelled = new CompletableFuture<>();
          CompletableFuture<@Nullable Object> result =
              locks.start(locking, () -> subscribe(invocation, context, cancelled));
          sink.onCancel(
              () -> {
                cancelled.complete(null);
                result.cancel(false);
              });
          var unused =
              result.whenComplete(
                  (value, failure) -> {
                    if (failure == null) {
                      sink.success(value);
                    } else if (!cancelled.isDone()) {
                      sink.error(failure);
                    }
                  });
        });
  }

  private static CompletionStage<?> subscribe(
      MethodInvocation invocation, ContextView context, CompletableFuture<Void> cancelled)
      throws Throwable {
    Mono<?> work = (Mono<?>) requireNonNull(AsyncLocks.proceed(invocation), "the method's Mono");
    CompletableFuture<?> running = work.contextWrite(context).toFuture();
    var unused = cancelled.thenRun(() -> running.cancel(true));
    return running;
  }
}
