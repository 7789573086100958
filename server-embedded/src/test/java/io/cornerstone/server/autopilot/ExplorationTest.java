package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tries every {@link Start} in the long run, and an even sample of them in other builds. {@code
 * -Dcornerstone.stride=N} tries every Nth case from {@code -Dcornerstone.first=N} on, and {@code
 * -Dcornerstone.case=N} only that one.
 */
class ExplorationTest {
  /** A prime, so that the sample does not fall in step with the order of the cases. */
  private static final int SHORT_STRIDE = 61;

  /** Each of these starts has gone wrong in an earlier version, so every build tries it. */
  @ParameterizedTest
  @CsvSource({
    "CURRENT CURRENT, EARLIER EARLIER, TIMES_OUT, false, true",
    "CURRENT CURRENT, EARLIER EARLIER, REFUSES, false, true",
    "CURRENT CURRENT, EARLIER EARLIER, OTHER_SECRET, true, true",
    "CURRENT CURRENT, BEFORE_RECOVERY BEFORE_RECOVERY, TIMES_OUT, true, true",
    "CURRENT CURRENT, COPY COPY, REFUSES, true, false",
    "CURRENT, EMPTY EMPTY EMPTY, OTHER_SECRET, true, true",
    "CURRENT, EMPTY EMPTY EMPTY, TIMES_OUT, true, true",
    "CURRENT CURRENT COPY, EMPTY, REFUSES, false, false"
  })
  void knownFaultsStayMended(
      String side, String apart, ModelSite.Link split, boolean healsLate, boolean isRunning) {
    final List<Start.Place> places = new ArrayList<>();
    for (String content : Splitter.on(' ').split(side + " " + apart)) {
      final boolean isApart = places.size() >= Splitter.on(' ').splitToList(side).size();
      places.add(new Start.Place(Start.Content.valueOf(content), isApart));
    }
    new Exploration(new Start(places, Start.Names.LIST, split, healsLate, isRunning)).play();
  }

  @Test
  void exactlyOneClusterGoesOn() {
    final List<Start> all = Start.all();
    final int stride =
        Integer.getInteger(
            "cornerstone.stride", Boolean.getBoolean("cornerstone.long") ? 1 : SHORT_STRIDE);
    final Integer only = Integer.getInteger("cornerstone.case");
    final Map<String, List<Integer>> broken = new TreeMap<>(); // The cases, by rule.
    final StringBuilder examples = new StringBuilder();
    final int first = only == null ? Integer.getInteger("cornerstone.first", 0) : only;
    for (int i = first; i < all.size(); i += only == null ? stride : all.size()) {
      try {
        new Exploration(all.get(i)).play();
      } catch (AssertionError e) {
        final String text = String.valueOf(e.getMessage());
        final String rule = text.lines().findFirst().orElseThrow();
        if (!broken.containsKey(rule)) {
          examples.append("\n\ncase %d: %s".formatted(i, text));
        }
        broken.computeIfAbsent(rule, any -> new ArrayList<>()).add(i);
      }
    }
    assertThat(broken).as("broken rules in %d cases%s%n", all.size(), examples).isEmpty();
  }
}
