package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.Hold;
import io.cornerstone.spring.internal.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/**
 * Holds locks until a future completes. A lock of the coordinator belongs to a thread, so each call
 * has one, which waits for the lock, calls the method and waits for its future.
 */
final class AsyncLocks {
  /** Further calls fail at once. */
  private static final int CALLS_MAX = 1_000;

  /** The coordinator interrupts work when at most this much of its hold is guaranteed. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  private static final long RECHECK_MILLIS = 50;

  private final Executor threads;

  /** Runs a body on the calling thread, under the lock of one call. */
  interface Locking {
    @Nullable Object run(HeldCall call, HeldCall.Body body) throws Throwable;
  }

  /** Idle threads end by themselves, so the pool needs no shutdown. */
  AsyncLocks(@Nullable ClassLoader loader) {
    this.threads =
        new ThreadPoolExecutor(
            0,
            CALLS_MAX,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> Threads.daemon("cornerstone-lock", loader, task),
            (task, pool) -> {
              throw new RejectedExecutionException(
                  CALLS_MAX + " asynchronous calls already hold or wait for a lock");
            });
  }

  /**
   * Starts a call. The result completes after the release. Cancelling it drops a call that has not
   * begun, and does not shorten the hold of another one.
   *
   * @param method returns a {@link CompletionStage}
   */
  CompletableFuture<@Nullable Object> start(Locking locking, HeldCall.Body method) {
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    Runnable task =
        () -> {
          try {
            result.complete(await(locking, false, () -> result.isDone() ? null : method.run()));
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        };
    try {
      threads.execute(task);
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(e);
    }
    return result;
  }

  /**
   * Calls the method on this thread, and returns the value of its future.
   *
   * @param isOwnThread whether a complete future means that the method has done all its work here
   */
  static @Nullable Object await(Locking locking, boolean isOwnThread, HeldCall.Body method)
      throws Throwable {
    HeldCall call = new HeldCall();
    return locking.run(
        call,
        () -> {
          if (!(method.run() instanceof CompletionStage<?> stage)) {
            return null;
          }
          CompletableFuture<?> work = stage.toCompletableFuture();
          if (!isOwnThread || !work.isDone()) {
            call.markWorkElsewhere();
          }
          return valueOf(work, HeldCall.currentHold());
        });
  }

  /** Proceeds on another thread than the proxy's. Aspects look the invocation up by thread. */
  static @Nullable Object proceed(MethodInvocation invocation) throws Throwable {
    return ExposeInvocationInterceptor.INSTANCE.invoke(
        ((ProxyMethodInvocation) invocation).invocableClone());
  }

  /**
   * Cancelling a future rarely stops its work. So an interrupt of the shutdown gives up no lock
   * that is still safe; only the end of the hold does.
   */
  private static @Nullable Object valueOf(CompletableFuture<?> work, Hold hold) throws Throwable {
    try {
      try {
        return work.get();
      } catch (InterruptedException interrupt) {
        while (hold.remaining().compareTo(MARGIN) > 0 && !work.isDone()) {
          pause(work);
        }
        if (work.cancel(true)) {
          throw interrupt;
        }
        return work.join();
      }
    } catch (ExecutionException | CompletionException e) {
      throw requireNonNull(e.getCause());
    }
  }

  private static void pause(CompletableFuture<?> work) throws ExecutionException {
    try {
      work.get(RECHECK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException | TimeoutException expected) {
      // The caller looks at the hold again.
    }
  }
}
