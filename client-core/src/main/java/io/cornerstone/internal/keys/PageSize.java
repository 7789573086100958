package io.cornerstone.internal.keys;

import io.cornerstone.client.kv.KeyValue;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Decides how many keys the next page of a read has. The renewals of leases share the connection,
 * so a page should occupy it for less than a second. Pure.
 *
 * <p>A page has a budget of bytes, which doubles after a quick answer, and halves after a slow one
 * or a timeout. A get can limit only its keys, so their sizes are estimated from the last page,
 * unless the caller knows them.
 */
final class PageSize {
  private static final long BYTES_FIRST = 128 << 10;
  private static final long BYTES_MAX = 1 << 20;

  /** Only timeouts lead below this. */
  private static final long BYTES_MIN = 32 << 10;

  /** The revisions, the lease and the framing of a key in a response. */
  private static final int KEY_OVERHEAD_BYTES = 32;

  private static final int KEYS_FIRST = 32;

  /** A few keys say little about the sizes of the next ones. */
  private static final int KEYS_GROWTH_MAX = 8;

  private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int keysMax;
  private long budget = BYTES_FIRST;
  private long plannedBytes;
  private long estimatedKeys = KEYS_FIRST;
  private long estimatedBytesPerKey = BYTES_FIRST / KEYS_FIRST;
  private long quickestNanos = -1;

  PageSize(int keysMax) {
    this.keysMax = keysMax;
  }

  /** The bytes of a key and its value. */
  static long bytesOf(KeyValue kv) {
    return (long) kv.key().size() + kv.value().size();
  }

  /** The sizes of the next keys, as far as the last page allows an estimate. */
  LongStream estimate() {
    long each = estimatedBytesPerKey - KEY_OVERHEAD_BYTES;
    return LongStream.range(0, estimatedKeys).map(key -> each);
  }

  /**
   * Returns the limit of the next page, which is at least one key.
   *
   * @param sizes the bytes of each of the next keys, with its value
   */
  int plan(LongStream sizes) {
    PrimitiveIterator.OfLong next = sizes.iterator();
    int keys = 0;
    plannedBytes = 0;
    while (keys < keysMax && next.hasNext()) {
      long bytes = KEY_OVERHEAD_BYTES + next.nextLong();
      if (keys > 0 && plannedBytes + bytes > budget) {
        break;
      }
      plannedBytes += bytes;
      keys++;
    }
    return Math.max(1, keys);
  }

  /** The planned page has not arrived in time. */
  void timedOut() {
    budget = Math.max(1, Math.min(budget, plannedBytes) / 2);
  }

  /** The planned page has arrived after this time. It is not empty. */
  void answered(List<KeyValue> page, long nanos) {
    long bytes = page.stream().mapToLong(kv -> KEY_OVERHEAD_BYTES + bytesOf(kv)).sum();
    estimatedKeys = (long) KEYS_GROWTH_MAX * page.size();
    estimatedBytesPerKey = bytes / page.size();

    // A time that all pages take is latency, which smaller pages would only multiply.
    long ownNanos = quickestNanos < 0 ? nanos : Math.min(nanos, Math.abs(nanos - quickestNanos));
    quickestNanos = quickestNanos < 0 ? nanos : Math.min(quickestNanos, nanos);
    long wanted = budget;
    if (ownNanos < QUICK_NANOS) {
      wanted = Math.max(budget, 2 * bytes);
    } else if (ownNanos > SLOW_NANOS) {
      wanted = Math.min(budget, bytes) / 2;
    }
    budget = Math.clamp(wanted, Math.min(BYTES_MIN, 2 * budget), BYTES_MAX);
  }
}
