package io.cornerstone.benchmarks.recipes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The arguments of {@link RecipeComparison}.
 *
 * @param warmUp how long each line runs before the first round
 * @param duration how long each line is measured in each round
 */
record RecipePlan(
    List<RecipeLine> lines,
    List<Contestant> contestants,
    int rounds,
    Duration warmUp,
    Duration duration,
    Path etcd) {
  static final String USAGE =
      """
      Usage: RecipeComparison
        --lines A,B             lock-1, lock-8, lock-64, lock-threads, semaphore, counter, sharded,
                                sharded-threads, queue, drain, election, cache (all)
        --contestants A,B       cornerstone, etcd, curator (all)
        --rounds N              the table shows the medians (3)
        --warm-up SECONDS       for each line, before the first round (6)
        --seconds SECONDS       for each line in each round (1.2)
        --etcd PATH             the etcd to run on (target/etcd/etcd, from tools/etcd/build)\
      """;

  /** A library on a server. */
  enum Contestant {
    CORNERSTONE("Cornerstone"),
    ETCD("Cornerstone on etcd"),
    CURATOR("Curator");

    private final String title;

    Contestant(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }

    String argument() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a single line that names the argument
   */
  static RecipePlan parse(String... arguments) {
    List<RecipeLine> lines = List.of(RecipeLine.values());
    List<Contestant> contestants = List.of(Contestant.values());
    int rounds = 3;
    Duration warmUp = Duration.ofSeconds(6);
    Duration duration = Duration.ofMillis(1_200);
    String etcd = "target/etcd/etcd";
    for (int i = 0; i < arguments.length; i += 2) {
      String name = arguments[i];
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(name + " is unknown or needs a value");
      }
      String value = arguments[i + 1];
      switch (name) {
        case "--lines" -> lines = select(name, value, RecipeLine.values(), RecipeLine::argument);
        case "--contestants" ->
            contestants = select(name, value, Contestant.values(), Contestant::argument);
        case "--rounds" -> rounds = count(name, value);
        case "--warm-up" -> warmUp = seconds(name, value);
        case "--seconds" -> duration = seconds(name, value);
        case "--etcd" -> etcd = value;
        default -> throw new IllegalArgumentException("unknown argument " + name);
      }
    }
    return new RecipePlan(
        lines, contestants, rounds, warmUp, duration, Path.of(etcd).toAbsolutePath());
  }

  private static <T> List<T> select(
      String name, String words, T[] all, Function<T, String> argument) {
    return Arrays.stream(words.split(",", -1))
        .map(
            word ->
                Arrays.stream(all)
                    .filter(one -> argument.apply(one).equals(word))
                    .findAny()
                    .orElseThrow(
                        () -> new IllegalArgumentException(name + " does not know '" + word + "'")))
        .distinct()
        .toList();
  }

  private static int count(String name, String value) {
    if (!value.matches("[1-9][0-9]{0,3}")) {
      throw new IllegalArgumentException(name + " must be from 1 to 9999, not " + value);
    }
    return Integer.parseInt(value);
  }

  private static Duration seconds(String name, String value) {
    if (!value.matches("[0-9]{1,4}(\\.[0-9]{1,3})?") || Double.parseDouble(value) == 0) {
      throw new IllegalArgumentException(name + " must be a positive number, not " + value);
    }
    return Duration.ofMillis(Math.round(Double.parseDouble(value) * 1_000));
  }
}
