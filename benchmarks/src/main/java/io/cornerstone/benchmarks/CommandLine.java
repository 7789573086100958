package io.cornerstone.benchmarks;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A command line of names, each followed by its value. Each {@link IllegalArgumentException} has a
 * single line that names the argument.
 */
public final class CommandLine {
  private final Map<String, String> values = new HashMap<>();

  /**
   * @param names the arguments that the program knows
   */
  public CommandLine(List<String> names, String... words) {
    for (int i = 0; i < words.length; i += 2) {
      if (!names.contains(words[i])) {
        throw new IllegalArgumentException("unknown argument " + words[i]);
      }
      if (i + 1 == words.length) {
        throw new IllegalArgumentException(words[i] + " needs a value");
      }
      values.put(words[i], words[i + 1]);
    }
  }

  /** Returns the value of an argument, or its default. */
  public String text(String name, String otherwise) {
    return values.getOrDefault(name, otherwise);
  }

  /** Returns the choices that a list with commas names; all by default. */
  public <T> List<T> select(String name, T[] all, Function<T, String> argument) {
    return select(
        name, all, argument, Arrays.stream(all).map(argument).collect(Collectors.joining(",")));
  }

  /** Returns the choices that a list with commas names, or else those that the default names. */
  public <T> List<T> select(String name, T[] all, Function<T, String> argument, String otherwise) {
    String words = text(name, otherwise);
    return Arrays.stream(words.split(",", -1))
        .map(word ->
            Arrays.stream(all)
                .filter(one -> argument.apply(one).equals(word))
                .findAny()
                .orElseThrow(
                    () -> new IllegalArgumentException(name + " does not know '" + word + "'")))
        .distinct()
        .toList();
  }

  /** Returns a positive number. */
  public int count(String name, int otherwise) {
    String value = text(name, Integer.toString(otherwise));
    if (!value.matches("[1-9][0-9]{0,5}")) {
      throw new IllegalArgumentException(name + " must be from 1 to 999999, not " + value);
    }
    return Integer.parseInt(value);
  }
}
