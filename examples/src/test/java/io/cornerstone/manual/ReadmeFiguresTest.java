package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The README's table of speeds repeats measured figures, and marks only clear wins. */
class ReadmeFiguresTest {
  private static final Pattern FIGURE = Pattern.compile("(\\*\\*)?(\\d+(?:[,.]\\d+)*)");
  private static final double CLEAR_RATIO = 1.2;

  /** Returns the measure and the last two cells of each row. */
  static List<Object[]> rows() throws IOException {
    return Tables.rowsAfter("README.md", "## Speed").stream()
        .map(row -> new Object[] {row.get(0), row.get(row.size() - 2), row.getLast()})
        .toList();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void oneTableOfTheBenchmarksHasTheFiguresOfBothSides(String measure, String ours, String theirs)
      throws IOException {
    List<String> figures = numbers(ours + " " + theirs);

    assertThat(figures).as(measure).hasSizeGreaterThanOrEqualTo(2);
    assertThat(Tables.of("docs/reference/benchmarks.md"))
        .withFailMessage("%s: no table of benchmarks.md has %s", measure, figures)
        .anyMatch(table -> numbers(table).containsAll(figures));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void oneSideIsBoldIfTheyDifferByMoreThanAFifth(String measure, String ours, String theirs) {
    List<MatchResult> left = FIGURE.matcher(ours).results().toList();
    List<MatchResult> right = FIGURE.matcher(theirs).results().toList();

    assertThat(left).as(measure).hasSameSizeAs(right);
    for (int i = 0; i < left.size(); i++) {
      double ratio = value(left.get(i)) / value(right.get(i));
      assertThat(List.of(left.get(i), right.get(i)))
          .filteredOn(figure -> figure.group(1) != null)
          .as("bold figures for %s: %s against %s", measure, ours, theirs)
          .hasSize(Math.max(ratio, 1 / ratio) > CLEAR_RATIO ? 1 : 0);
    }
  }

  @Test
  void theBenchmarksHaveTheFiguresOfTheConclusion() throws IOException {
    String readme = Files.readString(Tables.ROOT.resolve("README.md"));
    String section = readme.substring(readme.indexOf("## Speed"), readme.indexOf("## Read on"));
    String conclusion = section.substring(section.lastIndexOf('|'));
    String measured = String.join("", Tables.of("docs/reference/benchmarks.md"));

    assertThat(numbers(conclusion)).isNotEmpty().isSubsetOf(numbers(measured));
  }

  private static List<String> numbers(String text) {
    return FIGURE.matcher(text).results().map(figure -> figure.group(2)).toList();
  }

  private static double value(MatchResult figure) {
    return Double.parseDouble(figure.group(2).replace(",", ""));
  }
}
