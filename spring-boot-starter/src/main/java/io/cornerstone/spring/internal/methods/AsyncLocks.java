package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.lock.internal.AsyncEntry;
import io.cornerstone.recipes.lock.internal.AsyncLock;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.spring.LockTimeoutException;
import io.cornerstone.spring.internal.Threads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/**
 * Holds locks until a future completes. Neither the wait for the lock nor the wait for the future
 * has a thread. The method's body and the stages of its caller may block, so they run on a pool.
 */
final class AsyncLocks {
  /** A further call fails when it has got its lock. */
  private static final int THREADS_MAX = 1_000;

  private final Executor threads;

  /** Queues the steps that must not be refused, while the pool is full. */
  private final Executor overflow;

  /** Calls that time out together share one read of the holder, which blocks a thread. */
  private final Map<List<Object>, CompletableFuture<TimeoutException>> reads =
      new ConcurrentHashMap<>();

  /** Idle threads end by themselves, so the pool needs no shutdown. */
  AsyncLocks(@Nullable ClassLoader loader) {
    ThreadFactory factory = task -> Threads.daemon("cornerstone-lock", loader, task);
    this.overflow =
        new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    this.threads =
        new ThreadPoolExecutor(
            0,
            THREADS_MAX,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            factory,
            (task, pool) -> {
              throw new RejectedExecutionException(
                  THREADS_MAX
                      + " threads already block in asynchronous methods with @UnderLock, or in stages of their results");
            });
  }

  /**
   * Starts a call. The result completes after the release. Cancelling it drops a call that has not
   * begun, and does not shorten the hold of another one.
   *
   * @param method returns a {@link CompletionStage}
   */
  CompletableFuture<@Nullable Object> start(
      Supplier<LockedMethod.Request> request, CallerContext caller, HeldCall.Body method) {
    try {
      return new Call(request.get(), caller, method).start();
    } catch (RuntimeException e) {
      return ParkingFuture.failedFuture(e);
    }
  }

  /** Proceeds on another thread than the proxy's. Aspects look the invocation up by thread. */
  static @Nullable Object proceed(MethodInvocation invocation) throws Throwable {
    return ExposeInvocationInterceptor.INSTANCE.invoke(
        ((ProxyMethodInvocation) invocation).invocableClone());
  }

  /** Runs a step that may block. It never runs on the client's callback executor. */
  private void execute(Runnable step) {
    try {
      threads.execute(step);
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      overflow.execute(step);
    }
  }

  /** One call. Its steps follow one another, on changing threads. */
  private final class Call {
    private final LockedMethod.Request request;
    private final AsyncLock access;
    private final CallerContext caller;
    private final HeldCall.Body method;
    private final HeldCall call;
    private final CompletableFuture<@Nullable Object> result = new ParkingFuture<>();

    Call(LockedMethod.Request request, CallerContext caller, HeldCall.Body method) {
      this.request = request;
      this.access = LockAccess.get().withoutThread(request.lock());
      this.caller = caller;
      this.method = method;
      this.call = new HeldCall(request.names());
    }

    CompletableFuture<@Nullable Object> start() {
      CompletableFuture<Optional<AsyncEntry>> wait = access.enterAlone(request.timeout());
      var _ = result.whenComplete((value, failure) -> wait.cancel(false));
      var _ =
          wait.whenComplete((entry, failure) -> {
            if (failure == null) {
              dispatch(entry.orElseThrow());
            } else if (!result.isDone()) {
              notAcquired(failure);
            }
          });
      return result;
    }

    private void notAcquired(Throwable failure) {
      if (failure instanceof TimeoutException late) {
        var _ = describe(late).thenAccept(named -> fail(new LockTimeoutException(named)));
      } else {
        fail(failure);
      }
    }

    private CompletableFuture<TimeoutException> describe(TimeoutException late) {
      List<Object> key = List.of(request.names(), request.timeout());
      CompletableFuture<TimeoutException> own = new ParkingFuture<>();
      CompletableFuture<TimeoutException> earlier = reads.putIfAbsent(key, own);
      if (earlier != null) {
        return earlier;
      }
      execute(() -> {
        TimeoutException named = late;
        try {
          named = access.late(request.timeout());
        } catch (InterruptedException | RuntimeException unread) {
          late.addSuppressed(unread);
        } finally {
          reads.remove(key);
          own.complete(named);
        }
      });
      return own;
    }

    private void fail(Throwable failure) {
      complete(() -> {
        throw failure;
      });
    }

    private void dispatch(AsyncEntry entry) {
      try {
        threads.execute(() -> run(entry));
      } catch (RejectedExecutionException | OutOfMemoryError noThread) {
        leave(entry, null, noThread);
      }
    }

    private void run(AsyncEntry entry) {
      CompletableFuture<?> work;
      try {
        work = result.isDone() ? ParkingFuture.completedFuture(null) : begin(entry);
      } catch (Throwable e) {
        work = ParkingFuture.failedFuture(e);
      }
      // Cancelling a future rarely stops its work. So only the end of the hold gives up the lock,
      // and neither the shutdown nor the hold timeout does.
      CompletableFuture<?> running = work;
      entry.whenUnsafe(() -> execute(() -> cancel(running)));
      var _ =
          running.whenComplete((value, failure) ->
              leave(entry, value, failure == null ? null : Failures.unwrap(failure)));
    }

    /** Cancelling runs the stages of the work on this thread. */
    private void cancel(CompletableFuture<?> work) {
      try (Registration _ = caller.enter()) {
        work.cancel(true);
      } catch (RuntimeException | Error ofContext) {
        work.completeExceptionally(ofContext);
      }
    }

    private CompletableFuture<?> begin(AsyncEntry entry) throws Throwable {
      var _ = entry.begin(() -> {});
      try (Registration _ = caller.enter();
          Registration _ = entry.lendToThread()) {

        call.run(request.client(), entry.hold(), method);
      }
      if (!(call.outcome() instanceof CompletionStage<?> stage)) {
        return ParkingFuture.completedFuture(null);
      }
      call.markWorkElsewhere();
      return ParkingFuture.of(stage);
    }

    private void leave(AsyncEntry entry, @Nullable Object value, @Nullable Throwable failure) {
      var _ =
          entry
              .leave(null)
              .thenAccept(ofLock -> complete(() -> outcome(value, failure, ofLock.orElse(null))));
    }

    private @Nullable Object outcome(
        @Nullable Object value, @Nullable Throwable failure, @Nullable Throwable ofLock)
        throws Throwable {
      call.end(value, failure);
      if (ofLock instanceof InterruptedException closing) {
        return request.outcomeAfterInterrupt(call, closing);
      }
      return ofLock instanceof Exception refusal ? call.outcome(refusal) : call.outcome();
    }

    private void complete(HeldCall.Body outcome) {
      execute(() -> {
        try (Registration _ = caller.enter()) {
          try {
            result.complete(outcome.run());
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        } catch (RuntimeException | Error ofContext) {
          result.completeExceptionally(ofContext);
        }
      });
    }
  }
}
