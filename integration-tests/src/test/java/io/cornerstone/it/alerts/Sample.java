package io.cornerstone.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a scrape.
 *
 * @param labels each as {@code name="value"}
 */
record Sample(String name, Set<String> labels, String value) {
  private static final Pattern LINE = Pattern.compile("(\\w+)(\\{.*})? ?(\\S*)");
  private static final Pattern LABEL = Pattern.compile("\\w+=\"[^\"]*\"");

  static List<Sample> allIn(String scrape) {
    return scrape.lines().filter(line -> !line.startsWith("#")).map(Sample::of).toList();
  }

  /** The value may be missing. */
  static Sample of(String line) {
    Matcher parts = LINE.matcher(line);
    assertThat(parts.matches()).as(line).isTrue();
    Set<String> labels = new TreeSet<>();
    LABEL.matcher(line).results().map(MatchResult::group).forEach(labels::add);
    return new Sample(parts.group(1), labels, parts.group(3));
  }

  /** Name and labels, without the labels that have these names. */
  String series(String... leftOut) {
    return labels.stream()
        .filter(label -> Stream.of(leftOut).noneMatch(key -> label.startsWith(key + "=")))
        .collect(Collectors.joining(",", name + "{", "}"));
  }
}
