package io.cornerstone.client.resilience4j;

import io.cornerstone.client.EtcdException;
import io.github.resilience4j.retry.RetryConfig;

/**
 * Configures resilience4j so that it never applies a write twice. Its own default repeats every
 * failure, also that of a write which may have taken effect.
 *
 * <pre>{@code
 * Retry retry = Retry.of("etcd", SafeRetry.config());
 * retry.executeSupplier(() -> client.kv().put("orders/17", "paid").join());
 * }</pre>
 *
 * <p>Wrap each request by itself, or a failure of the second request repeats the first.
 */
public final class SafeRetry {
  private SafeRetry() {}

  /**
   * Returns the default settings of resilience4j, limited to the failures that are {@linkplain
   * EtcdException#isSafeToRetry safe to retry}. {@code RetryConfig.from} changes the attempts and
   * pauses.
   */
  public static RetryConfig config() {
    return RetryConfig.custom().retryOnException(EtcdException::isSafeToRetry).build();
  }
}
