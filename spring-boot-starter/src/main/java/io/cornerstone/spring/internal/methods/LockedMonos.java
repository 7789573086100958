package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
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
      Supplier<LockedMethod.Request> request,
      MethodInvocation invocation,
      boolean refusesTransactions) {
    return Mono.create(sink -> {
      ContextView context = sink.contextView();
      if (refusesTransactions && Transactions.isReactiveActive(context::getOrEmpty)) {
        sink.error(
            new IllegalStateException(
                "the lock of "
                    + invocation.getMethod().getName()
                    + " would end before the caller's reactive transaction; put @UnderLock on the method that begins the transaction"));
        return;
      }
      CompletableFuture<@Nullable Object> result =
          locks.start(
              request, CallerContext.ofThisThread(context), () -> subscribe(invocation, context));
      // The work is not cancelled: a blocking step of it would go on after the release.
      AtomicBoolean isCancelled = new AtomicBoolean();
      sink.onCancel(() -> {
        isCancelled.set(true);
        result.cancel(false);
      });
      var _ =
          result.whenComplete((value, failure) -> {
            if (failure == null) {
              sink.success(value);
            } else if (!isCancelled.get()) {
              sink.error(failure);
            }
          });
    });
  }

  private static CompletionStage<?> subscribe(MethodInvocation invocation, ContextView context)
      throws Throwable {
    Mono<?> work = (Mono<?>) requireNonNull(AsyncLocks.proceed(invocation), "the method's Mono");
    return work.contextWrite(context).toFuture();
  }
}
