package io.cornerstone.cli.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpanTest {
  private static Span span(String from, String until) {
    return Span.of(KeyRange.between(from, until));
  }

  @Test
  void mergesSpansThatOverlapOrTouch() {
    assertThat(Span.merge(List.of(span("x", "y"), span("c", "e"), span("a", "c"), span("b", "d"))))
        .containsExactly(span("a", "e"), span("x", "y"));
    assertThat(Span.merge(List.of(span("a", "b"), Span.ALL))).containsExactly(Span.ALL);
  }

  @Test
  void translatesPermissionsToAKeyPrefix() {
    Bytes shop = Bytes.of("shop/");
    assertThat(span("a", "z").relativeTo(shop)).contains(Span.ALL);
    assertThat(span("shop/a", "shop/c").relativeTo(shop)).contains(span("a", "c"));
    assertThat(span("shop/a", "z").relativeTo(shop)).contains(Span.of(KeyRange.from("a")));
    assertThat(span("a", "shop/").relativeTo(shop)).isEmpty();
    assertThat(Span.of(KeyRange.single("shop/")).relativeTo(shop)).isEmpty();
  }

  @Test
  void prefixesNeverReachOutside() {
    assertThat(Span.prefix(Bytes.of("app/")).prefixes()).containsExactly("app/");
    assertThat(span("a", "cc").prefixes()).containsExactly("a", "b");
    assertThat(Span.of(KeyRange.single("a")).prefixes()).isEmpty();
    assertThat(Span.of(KeyRange.from("}")).prefixes()).containsExactly("}", "~", "\177");
  }
}
