package io.cornerstone.cli.proxy.watch;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A map from spans to values that finds the spans that contain a key. Spans are grouped by their
 * {@link Span#stem}, so a search needs one hash lookup for each length of stems in use. Spans with
 * the same stem are compared one by one; single keys and prefixes have stems of their own.
 */
final class SpanMap<V> {
  private final TreeMap<Integer, Map<ByteString, Map<Span, V>>> byLength = new TreeMap<>();

  @Nullable V get(Span span) {
    ByteString stem = span.stem();
    return byLength.getOrDefault(stem.size(), Map.of()).getOrDefault(stem, Map.of()).get(span);
  }

  V getOrAdd(Span span, Supplier<V> value) {
    ByteString stem = span.stem();
    return byLength
        .computeIfAbsent(stem.size(), any -> new HashMap<>(2))
        .computeIfAbsent(stem, any -> new HashMap<>(2))
        .computeIfAbsent(span, any -> value.get());
  }

  /** Removes a span that is in the map. */
  void remove(Span span) {
    ByteString stem = span.stem();
    Map<ByteString, Map<Span, V>> stems = requireNonNull(byLength.get(stem.size()));
    Map<Span, V> spans = requireNonNull(stems.get(stem));
    spans.remove(span);
    if (spans.isEmpty()) {
      stems.remove(stem);
    }
    if (stems.isEmpty()) {
      byLength.remove(stem.size());
    }
  }

  /** Returns the values of the spans that contain a key, those with short stems first. */
  List<V> containing(ByteString key) {
    List<V> found = new ArrayList<>();
    for (var stems : byLength.headMap(key.size(), true).entrySet()) {
      for (var span :
          stems.getValue().getOrDefault(key.substring(0, stems.getKey()), Map.of()).entrySet()) {
        if (span.getKey().contains(key)) {
          found.add(span.getValue());
        }
      }
    }
    return found;
  }

  Stream<V> values() {
    return byLength.values().stream()
        .flatMap(stems -> stems.values().stream())
        .flatMap(spans -> spans.values().stream());
  }
}
