package io.cornerstone.cli.proxy.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks all spans of short keys from the smallest and the largest bytes. */
class SpanMapTest {
  private static final List<ByteString> KEYS = keys(3);
  private static final List<Span> SPANS =
      keys(2).stream()
          .flatMap(key ->
              Stream.concat(Stream.of(ByteString.EMPTY), keys(2).stream())
                  .map(end -> new Span(key, end)))
          .filter(span -> span.contains(span.key()))
          .toList();

  @Test
  void findsExactlyTheSpansThatContainAKey() {
    SpanMap<Span> map = new SpanMap<>();
    SPANS.forEach(span -> map.getOrAdd(span, () -> span));

    for (ByteString key : KEYS) {
      assertThat(map.containing(key))
          .containsExactlyInAnyOrderElementsOf(
              SPANS.stream().filter(span -> span.contains(key)).toList());
    }
    SPANS.forEach(map::remove);
    assertThat(map.values()).isEmpty();
  }

  @Test
  void aSpanHasAllKeysOfTheSpansThatItCoversAndSortsBeforeThem() {
    for (Span outer : SPANS) {
      assertThat(SPANS.stream().filter(outer::covers))
          .contains(outer)
          .allMatch(inner -> KEYS.stream().filter(inner::contains).allMatch(outer::contains))
          .allMatch(inner -> Span.OUTER_FIRST.compare(outer, inner) <= 0);
    }
  }

  private static List<ByteString> keys(int lengthMax) {
    List<ByteString> keys = new ArrayList<>();
    for (String first : lengthMax == 0 ? List.<String>of() : List.of("00", "01", "ff")) {
      keys.add(ByteString.fromHex(first));
      keys(lengthMax - 1).forEach(rest -> keys.add(ByteString.fromHex(first).concat(rest)));
    }
    return keys;
  }
}
