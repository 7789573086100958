package io.cornerstone.recipes.queue.internal.line;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtraTurnsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # case, turns before, earlier deliveries, overlaps, turns after, keeps its place
          a healthy consumer gives way,         0, 0, true,  0, false
          a redelivered item earns a turn,      0, 1, true,  1, true
          each earlier delivery earns one,      0, 7, false, 7, true
          turns add up,                         2, 3, true,  5, true
          new items spend a turn,               3, 0, true,  2, true
          the last turn still keeps the place,  1, 0, true,  0, true
          turns lapse with nothing in progress, 3, 0, false, 0, false
          lapsed turns do not add up,           3, 2, false, 2, true
          """)
  void afterAClaim(
      String name, long before, long deliveries, boolean overlaps, long after, boolean keepsPlace) {
    assertThat(new ExtraTurns(before, true).afterClaim(deliveries, overlaps))
        .isEqualTo(new ExtraTurns(after, keepsPlace));
  }
}
