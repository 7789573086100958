package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.CommandLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The arguments of {@link RecipeComparison}.
 *
 * @param warmUp how long each line runs before the first round
 * @param duration how long each line is measured in each round
 * @param roundTrip of the link between each library and its server
 */
record RecipePlan(
    List<RecipeLine> lines,
    List<Contestant> contestants,
    int rounds,
    Duration warmUp,
    Duration duration,
    Duration roundTrip,
    Path etcd) {
  static final String USAGE =
      """
      Usage: RecipeComparison
        --lines A,B             lock-1, lock-8, lock-64, lock-threads, orders, orders-threads,
                                read-write-8, read-write-80, semaphore-8, semaphore-80,
                                locks-3, locks-30, barrier-4, barrier-40, counter, sharded,
                                sharded-threads, queue, consumers-16, consumers-100, drain,
                                election, group-300, group-3000, service-300, service-3000,
                                config-5, config-50, cache-1000, cache-10000, cache (all)
        --contestants A,B       cornerstone, etcd, curator (these three); spring, kotlin and
                                coroutines replace our plain calls where they have their own
        --rounds N              the table shows the medians (3)
        --warm-up SECONDS       for each line, before the first round (10)
        --seconds SECONDS       for each line in each round (2)
        --round-trip MILLIS     of a link before each server (0: no link)
        --etcd PATH             the etcd to run on (target/etcd/etcd, from tools/etcd/build)\
      """;

  /** A library on a server. */
  enum Contestant {
    CORNERSTONE("Cornerstone"),
    ETCD("Cornerstone on etcd"),
    CURATOR("Curator"),
    SPRING("Spring annotations"),
    KOTLIN("Kotlin, blocking"),
    COROUTINES("Kotlin, suspending");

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
  static RecipePlan parse(String... words) {
    CommandLine arguments =
        new CommandLine(
            List.of(
                "--lines",
                "--contestants",
                "--rounds",
                "--warm-up",
                "--seconds",
                "--round-trip",
                "--etcd"),
            words);
    return new RecipePlan(
        arguments.select("--lines", RecipeLine.values(), RecipeLine::argument),
        arguments.select(
            "--contestants", Contestant.values(), Contestant::argument, "cornerstone,etcd,curator"),
        arguments.count("--rounds", 3),
        seconds(arguments, "--warm-up", "10"),
        seconds(arguments, "--seconds", "2"),
        DelayedLink.roundTrip(arguments),
        Path.of(arguments.text("--etcd", "target/etcd/etcd")).toAbsolutePath());
  }

  private static Duration seconds(CommandLine arguments, String name, String otherwise) {
    String value = arguments.text(name, otherwise);
    if (!value.matches("[0-9]{1,4}(\\.[0-9]{1,3})?") || Double.parseDouble(value) == 0) {
      throw new IllegalArgumentException(name + " must be a positive number, not " + value);
    }
    return Duration.ofMillis(Math.round(Double.parseDouble(value) * 1_000));
  }
}
