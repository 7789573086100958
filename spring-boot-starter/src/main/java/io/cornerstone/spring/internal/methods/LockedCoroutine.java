package io.cornerstone.spring.internal.methods;

import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.spring.LockTimeoutException;
import io.cornerstone.spring.UnderLock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * One call of a {@code suspend} method with {@link UnderLock}. The Kotlin module takes the lock and
 * runs the coroutine; this class decides what the caller gets.
 */
public final class LockedCoroutine {
  private final LockedMethod.Request request;
  private final MethodInvocation invocation;
  private final Caller caller;
  private final HeldCall call;
  private boolean hasBegun;
  private @Nullable Object result;
  private @Nullable Throwable failure;

  /**
   * What surrounds the call.
   *
   * @param outer the annotated method that the caller is in
   * @param joins whether the method would join a transaction that the lock must outlast
   * @param isInTransaction whether the caller's thread is in a transaction that can write
   * @param hasReactiveTransactions whether the method can commit without a sign on any thread
   */
  record Caller(
      @Nullable HeldCall outer,
      boolean joins,
      boolean isInTransaction,
      boolean hasReactiveTransactions) {}

  LockedCoroutine(LockedMethod.Request request, MethodInvocation invocation, Caller caller) {
    this.request = request;
    this.call = new HeldCall(request.names());
    this.invocation = invocation;
    this.caller = caller;
  }

  public CoordinatedAccess lock() {
    return request.lock();
  }

  /** Copies the application's state of the calling thread. */
  public Coroutines.Carrier stateOfCaller() {
    return CallerContext.ofThisThread();
  }

  /** Null if the call is skipped unless the lock is free. */
  public @Nullable Duration timeout() {
    return request.skipsIfHeld() ? null : request.timeout();
  }

  /** Otherwise the next holder could read before the caller has committed. */
  public void requireNoTransaction(Function<Class<?>, Optional<Object>> subscriberContext) {
    if (caller.joins()
        && (caller.isInTransaction() || Transactions.isReactiveActive(subscriberContext))) {
      throw new IllegalStateException(
          "the lock of "
              + invocation.getMethod().getName()
              + " would end before the caller's transaction; put @UnderLock on the method that begins the transaction");
    }
  }

  /** Reports that the lock is held. In the result, it is the current hold. */
  public WorkContext begin(CoordinatedHold hold) {
    hasBegun = true;

    if (caller.hasReactiveTransactions()) {
      call.markWorkElsewhere();
    }
    return call.begin(hold, caller.outer());
  }

  /** Calls the remaining advice and the method. */
  public @Nullable Object proceed(Object continuation) throws Throwable {
    return SuspendMethods.proceed(invocation, continuation);
  }

  /** Records how the method has ended. */
  public void end(@Nullable Object returned, @Nullable Throwable thrown) {
    result = returned;
    failure = thrown;
  }

  /** Returns or throws what the caller gets. Null is also the result of a skipped call. */
  public @Nullable Object outcome(@Nullable Throwable ofLock) throws Throwable {
    if (ofLock == null) {
      call.end(result, failure);
      return call.outcome();
    }
    if (ofLock instanceof TimeoutException late) {
      throw new LockTimeoutException(late);
    }
    if (!hasBegun || ofLock instanceof CancellationException) {
      throw ofLock;
    }
    // The cancellation was the lock's doing, and the caller must not take it for its own.
    call.end(result, failure instanceof CancellationException ? ofLock : failure);
    if (ofLock instanceof HoldLostException lost) {
      return call.outcome(new HoldLostException(String.valueOf(lost.getMessage())));
    }
    if (ofLock instanceof HoldTimeoutException late) {
      return call.outcome(new HoldTimeoutException(String.valueOf(late.getMessage())));
    }
    if (failure instanceof CancellationException || !(ofLock instanceof Exception exception)) {
      throw ofLock;
    }
    return call.outcome(exception);
  }
}
