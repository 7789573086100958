package io.cornerstone.compatibility;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The breaks that a change makes on purpose.
 *
 * @param names each names a type, a member, a flag or a metric, as {@code Stm.on} or {@code --cors}
 */
record AcceptedBreaks(List<String> names) {
  static final AcceptedBreaks NONE = new AcceptedBreaks(List.of());

  /**
   * Reads names that are separated by commas.
   *
   * @throws IllegalArgumentException if the changelog's section for the next version lacks one
   */
  static AcceptedBreaks of(String names, String changelog) {
    List<String> named = Stream.of(names.split(",")).filter(name -> !name.isBlank()).toList();
    String nextVersion = changelog.split("(?m)^## (?=\\d)")[1];
    for (String name : named) {
      if (!nextVersion.contains("`" + name + "`")) {
        throw new IllegalArgumentException(
            "CHANGELOG.md has no upgrade step for `%s` in the next version".formatted(name));
      }
    }
    return new AcceptedBreaks(named);
  }

  /** Returns whether the description of a break has all parts of one of the names. */
  boolean has(String description) {
    return names.stream().anyMatch(name -> words(description).containsAll(words(name)));
  }

  private static Set<String> words(String text) {
    return Stream.of(text.split("[^\\w-]+")).collect(Collectors.toSet());
  }
}
