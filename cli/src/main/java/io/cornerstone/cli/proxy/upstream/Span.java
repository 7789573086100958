package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import java.util.Comparator;

/**
 * The keys {@code [key, rangeEnd)}, encoded as in requests.
 *
 * @param rangeEnd empty for a single key; one zero byte for no upper bound
 */
public record Span(ByteString key, ByteString rangeEnd) {
  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  /** Sorts a span before all spans that it covers. */
  public static final Comparator<Span> OUTER_FIRST =
      Comparator.comparing(Span::key, ORDER)
          .thenComparing(span -> !span.isEndless())
          .thenComparing(Span::rangeEnd, ORDER.reversed());

  /** Returns the range of a watch, in which the empty key stands for the first key. */
  public static Span of(WatchCreateRequest request) {
    return new Span(request.getKey().isEmpty() ? ZERO : request.getKey(), request.getRangeEnd());
  }

  /** Returns the keys that start with a prefix. */
  public static Span ofPrefix(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    for (int i = end.length - 1; i >= 0; i--) {
      if (++end[i] != 0) {
        return new Span(prefix, ByteString.copyFrom(end, 0, i + 1));
      }
    }
    return new Span(prefix, ZERO);
  }

  public boolean contains(ByteString other) {
    return rangeEnd.isEmpty()
        ? key.equals(other)
        : ORDER.compare(key, other) <= 0 && (isEndless() || ORDER.compare(other, rangeEnd) < 0);
  }

  /** Returns whether all keys of another span, which must not be empty, are in this one. */
  public boolean covers(Span other) {
    return contains(other.key)
        && (isEndless() || (!other.isEndless() && ORDER.compare(other.rangeEnd, rangeEnd) <= 0));
  }

  /** Returns a prefix of all keys in this span. */
  public ByteString stem() {
    if (rangeEnd.isEmpty() || equals(ofPrefix(key))) {
      return key;
    }
    int lengthMax = isEndless() ? 0 : Math.min(key.size(), rangeEnd.size());
    int length = 0;
    while (length < lengthMax && key.byteAt(length) == rangeEnd.byteAt(length)) {
      length++;
    }
    return key.substring(0, length);
  }

  private boolean isEndless() {
    return rangeEnd.equals(ZERO);
  }
}
