package io.cornerstone.benchmarks.server;

import io.cornerstone.benchmarks.CommandLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the comparison measures, and for how long.
 *
 * @param duration of one round of one load
 * @param loads selects loads by their names
 * @param etcd the program to compare with
 * @param release the launcher of an earlier release, for the part of that name
 */
record Plan(
    Set<Part> parts, int rounds, Duration duration, Pattern loads, Path etcd, Path release) {
  static final String USAGE =
      """
      Usage, in the root of a checkout:
        --parts NAME[,NAME...]  of load, cluster, security, client, start, memory, large (all these),
                                latency (a short run of the lines that matter for locks and
                                watchers), and release
        --release PATH          bin/cornerstone of an earlier release, for the part release
        --rounds N              measurements of each line (3)
        --seconds N             duration of one measurement (2)
        --loads REGEX           only the loads whose names contain a match
        --etcd PATH             the etcd to compare with (target/etcd/etcd, from tools/etcd/build)\
      """;

  /** The parts, in the order in which they run. */
  enum Part {
    LOAD,
    CLUSTER,
    SECURITY,
    CLIENT,
    START,
    MEMORY,
    LARGE,
    LATENCY,
    RELEASE
  }

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a message that names the argument
   */
  static Plan parse(String... words) {
    CommandLine arguments =
        new CommandLine(
            List.of("--parts", "--rounds", "--seconds", "--loads", "--etcd", "--release"), words);
    return new Plan(
        parts(arguments.text("--parts", "load,cluster,security,client,start,memory,large")),
        arguments.count("--rounds", 3),
        Duration.ofSeconds(arguments.count("--seconds", 2)),
        Pattern.compile(arguments.text("--loads", "")),
        Path.of(arguments.text("--etcd", "target/etcd/etcd")).toAbsolutePath(),
        Path.of(arguments.text("--release", "")).toAbsolutePath());
  }

  List<Load> select(List<Load> all) {
    return all.stream().filter(load -> loads.matcher(load.name()).find()).toList();
  }

  private static Set<Part> parts(String names) {
    Set<Part> parts = EnumSet.noneOf(Part.class);
    for (String name : names.split(",", -1)) {
      try {
        parts.add(Part.valueOf(name.toUpperCase(Locale.ROOT)));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("--parts has an unknown name: " + name, e);
      }
    }
    return parts;
  }
}
