package io.cornerstone.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.history.Timeline.Bar;
import io.cornerstone.testkit.history.Timeline.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TimelineTest {
  @Test
  void theTextShowsTheMarkedBars() {
    Timeline timeline =
        new Timeline(
            "That is wrong.",
            List.of(
                new Bar("anna", "reads 1", 3_000_000, 4_500_000, Mark.UNEXPLAINED),
                new Bar("bert", "sleeps", 0, 9_000_000, Mark.CONTEXT),
                new Bar("bertram", "writes 2", 1_000_000, Long.MAX_VALUE, Mark.PART)));
    assertThat(timeline.text())
        .isEqualTo(
            """
            That is wrong.

                     1.000 –            ? ms  bertram  writes 2
            →        3.000 –        4.500 ms  anna     reads 1
            """);
  }

  @Test
  void thePageEscapesTextAndLeavesOutWhatIsFarAway() {
    List<Bar> bars = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      bars.add(new Bar("anna", "step " + i + ";", 10 * i, 10 * i + 5, Mark.CONTEXT));
    }
    bars.add(new Bar("<b>", "a < b & \"c\"", 5_000, 5_001, Mark.UNEXPLAINED));
    bars.add(new Bar("anna", "first", 0, 1, Mark.PART));
    assertThat(new Timeline("x < y", bars).html())
        .contains("<h1>x &lt; y</h1>", "<b>&lt;b&gt;</b>", "a &lt; b &amp; &quot;c&quot;")
        .contains("step 500;", ">first<", "700 operations farther away are not shown")
        .doesNotContain("step 200;", "step 800;");
  }

  @Test
  void thePageIsTheSameInALocaleWithOtherDigits() {
    Timeline timeline = new Timeline("x", List.of(new Bar("anna", "reads", 0, 9, Mark.PART)));
    String usual = timeline.html();
    Locale before = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
    try {
      assertThat(timeline.html()).isEqualTo(usual).contains("top:3px");
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, before);
    }
  }
}
