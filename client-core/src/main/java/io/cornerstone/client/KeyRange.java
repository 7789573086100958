package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;

/**
 * A half-open range of keys, {@code [key, rangeEnd)}, in the form of the protocol.
 *
 * <p>An empty {@code rangeEnd} stands for the single key. A {@code rangeEnd} of one zero byte
 * stands for a range without end. A range whose {@code rangeEnd} is at or below its key is empty: a
 * get or delete finds nothing, and a watch is refused.
 *
 * @param key the first key of the range
 * @param rangeEnd the first key after the range
 */
public record KeyRange(Bytes key, Bytes rangeEnd) {
  private static final Bytes ZERO = Bytes.of(new byte[1]);

  /** Checks the arguments for null. */
  public KeyRange {
    requireNonNull(key, "key");
    requireNonNull(rangeEnd, "rangeEnd");
  }

  /** Exactly one key. */
  public static KeyRange single(Bytes key) {
    return new KeyRange(key, Bytes.EMPTY);
  }

  /** Exactly one key. */
  public static KeyRange single(String key) {
    return single(Bytes.of(requireNonNull(key, "key")));
  }

  /** All keys that begin with a prefix. An empty prefix stands for all keys. */
  public static KeyRange prefix(Bytes prefix) {
    return requireNonNull(prefix, "prefix").isEmpty()
        ? all()
        : new KeyRange(prefix, prefixEnd(prefix));
  }

  /** All keys that begin with a prefix. An empty prefix stands for all keys. */
  public static KeyRange prefix(String prefix) {
    return prefix(Bytes.of(requireNonNull(prefix, "prefix")));
  }

  /** All keys at or above a key. */
  public static KeyRange from(Bytes key) {
    return new KeyRange(requireNonNull(key, "key").isEmpty() ? ZERO : key, ZERO);
  }

  /** All keys at or above a key. */
  public static KeyRange from(String key) {
    return from(Bytes.of(requireNonNull(key, "key")));
  }

  /**
   * All keys x with {@code from <= x < until}. An empty bound is not an open one: a get or delete
   * with an empty {@code from} is refused, and an empty {@code until} gives the single key {@code
   * from}. For a range without end, use {@link #from(Bytes)}. The lowest key is one zero byte.
   */
  public static KeyRange between(Bytes from, Bytes until) {
    return new KeyRange(requireNonNull(from, "from"), requireNonNull(until, "until"));
  }

  /**
   * All keys x with {@code from <= x < until}; see {@link #between(Bytes, Bytes)} for empty bounds.
   */
  public static KeyRange between(String from, String until) {
    return between(
        Bytes.of(requireNonNull(from, "from")), Bytes.of(requireNonNull(until, "until")));
  }

  /** All keys. */
  public static KeyRange all() {
    return new KeyRange(ZERO, ZERO);
  }

  /** Whether the range is a single key. */
  public boolean isSingle() {
    return rangeEnd.isEmpty();
  }

  /** Whether a key is in the range. */
  public boolean contains(Bytes candidate) {
    requireNonNull(candidate, "candidate");
    if (isSingle()) {
      return candidate.equals(key);
    }
    return candidate.compareTo(key) >= 0
        && (rangeEnd.equals(ZERO) || candidate.compareTo(rangeEnd) < 0);
  }

  /** The first key after all keys with this prefix: increments the last byte below 0xff. */
  private static Bytes prefixEnd(Bytes prefix) {
    byte[] end = prefix.toByteArray();
    for (int i = end.length - 1; i >= 0; i--) {
      if (end[i] != (byte) 0xff) {
        end[i]++;
        return Bytes.of(Arrays.copyOf(end, i + 1));
      }
    }
    return ZERO;
  }
}
