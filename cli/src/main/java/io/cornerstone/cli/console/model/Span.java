package io.cornerstone.cli.console.model;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.internal.keys.KeyOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys in [from, until): a range without the special cases of {@link KeyRange}.
 *
 * @param until null for no end
 */
record Span(Bytes from, @Nullable Bytes until) {
  private static final Bytes ZERO = Bytes.of(new byte[1]);
  static final Span ALL = new Span(ZERO, null);

  static Span of(KeyRange range) {
    if (range.isSingle()) {
      return new Span(range.key(), KeyOrder.successor(range.key()));
    }
    Bytes from = range.key().isEmpty() ? ZERO : range.key();
    return new Span(from, range.rangeEnd().equals(ZERO) ? null : range.rangeEnd());
  }

  static Span prefix(Bytes prefix) {
    return prefix.isEmpty() ? ALL : of(KeyRange.prefix(prefix));
  }

  /** Returns the union, in order and without spans that touch. */
  static List<Span> merge(List<Span> spans) {
    List<Span> merged = new ArrayList<>();
    for (Span next : spans.stream().sorted(Comparator.comparing(Span::from)).toList()) {
      Span last = merged.isEmpty() ? null : merged.getLast();
      if (last == null || (last.until != null && last.until.compareTo(next.from) < 0)) {
        merged.add(next);
      } else if (last.endsBefore(next)) {
        merged.set(merged.size() - 1, new Span(last.from, next.until));
      }
    }
    return List.copyOf(merged);
  }

  private boolean endsBefore(Span other) {
    return until != null && (other.until == null || until.compareTo(other.until) < 0);
  }

  Optional<Span> intersect(Span other) {
    Bytes start = from.compareTo(other.from) > 0 ? from : other.from;
    Bytes end = endsBefore(other) ? until : other.until;
    return end == null || start.compareTo(end) < 0
        ? Optional.of(new Span(start, end))
        : Optional.empty();
  }

  /** Returns the part from the given key on. */
  Optional<Span> startingAt(Bytes key) {
    return intersect(new Span(key, null));
  }

  /** Returns the part under a prefix, as a client with that key prefix names it. */
  Optional<Span> relativeTo(Bytes prefix) {
    return intersect(prefix(prefix))
        .flatMap(part -> {
          Bytes end = part.until;
          boolean endsInside = end != null && end.startsWith(prefix);
          return ALL.intersect(
              new Span(
                  part.from.substring(prefix.size()),
                  end != null && endsInside ? end.substring(prefix.size()) : null));
        });
  }

  /** Returns texts whose keys all lie in the span. They cover it, but for odd bounds and bytes. */
  List<String> prefixes() {
    if (equals(ALL)) {
      return List.of("");
    }
    List<String> prefixes = new ArrayList<>();
    for (Bytes start = from; start != null; start = prefix(start).until) {
      if (endsBefore(prefix(start))) {
        break;
      }
      if (Bytes.of(start.utf8()).equals(start)) {
        prefixes.add(start.utf8());
      }
    }
    return prefixes;
  }

  KeyRange range() {
    if (until == null) {
      return KeyRange.from(from);
    }
    return until.equals(KeyOrder.successor(from))
        ? KeyRange.single(from)
        : KeyRange.between(from, until);
  }
}
