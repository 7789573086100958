package io.cornerstone.examples;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.resilience4j.SafeRetry;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.HoldLostException;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Retries with resilience4j, whose default repeats every exception. That can apply a write twice,
 * so these methods repeat only what has had no effect.
 */
final class SafeRetries {
  private SafeRetries() {}

  /** Sends one request. With two, a failure of the second would repeat the first. */
  static <T> T request(Callable<T> request) throws Exception {
    Retry retry = Retry.of("etcd", SafeRetry.config());
    return retry.executeCallable(request);
  }

  static Retry retryIf(Predicate<Throwable> isSafe) {
    return Retry.of("cornerstone", RetryConfig.custom().retryOnException(isSafe).build());
  }

  /** Repeats the wait for the lock, but never the work. */
  static <T> T underLock(
      CoordinatedLock lock, Duration timeout, CoordinatedHold.Computation<T, Exception> work)
      throws Exception {
    AtomicBoolean hasBegun = new AtomicBoolean();
    Retry retry = retryIf(failure -> !hasBegun.get() && mayGetTheLockLater(failure));
    CoordinatedHold.Computation<T, Exception> marked =
        hold -> {
          hasBegun.set(true);
          return work.call(hold);
        };
    return retry.executeCallable(() -> lock.call(timeout, marked));
  }

  static boolean mayGetTheLockLater(Throwable failure) {
    return failure instanceof TimeoutException
        || failure instanceof HoldLostException
        || EtcdException.isSafeToRetry(failure);
  }
}
