package io.cornerstone.client.cache;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options of a cache. Immutable; start from {@link #DEFAULT}. */
public final class CacheOptions {
  /** Pages of at most 1,000 keys; reads wait at most 5 s. */
  public static final CacheOptions DEFAULT = new CacheOptions(1_000, Duration.ofSeconds(5));

  private final int pageSize;
  private final Duration readTimeout;

  private CacheOptions(int pageSize, Duration readTimeout) {
    this.pageSize = pageSize;
    this.readTimeout = readTimeout;
  }

  /**
   * Sets the most keys that a request reads while the cache is filled or compared. A page has fewer
   * at the start, if the values are large, and if the answers are slow.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  public CacheOptions withPageSize(int pageSize) {
    if (pageSize < 1) {
      throw new IllegalArgumentException("pageSize must be positive: " + pageSize);
    }
    return new CacheOptions(pageSize, readTimeout);
  }

  /**
   * Sets how long a read may wait for the requested freshness. Its request to the cluster has the
   * call timeout of the client, which can end the read earlier.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public CacheOptions withReadTimeout(Duration readTimeout) {
    if (requireNonNull(readTimeout, "readTimeout").isNegative() || readTimeout.isZero()) {
      throw new IllegalArgumentException(
          "readTimeout must be positive: " + Durations.text(readTimeout));
    }
    return new CacheOptions(pageSize, readTimeout);
  }

  /** How many keys a request reads at most. */
  public int pageSize() {
    return pageSize;
  }

  /** How long a read may wait. */
  public Duration readTimeout() {
    return readTimeout;
  }

  private List<Object> settings() {
    return List.of(pageSize, readTimeout);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CacheOptions options && settings().equals(options.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "CacheOptions" + settings();
  }
}
