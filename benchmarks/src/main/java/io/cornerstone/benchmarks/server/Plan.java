package io.cornerstone.benchmarks.server;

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
 */
record Plan(Set<Part> parts, int rounds, Duration duration, Pattern loads, Path etcd) {
  static final String USAGE =
      """
      Usage, in the root of a checkout:
        --parts NAME[,NAME...]  of load, cluster, security, client, start, memory, large (all these),
                                and latency, which is a short run of the lines that locks and
                                watchers feel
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
    LATENCY
  }

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a message that names the argument
   */
  static Plan parse(String... arguments) {
    Set<Part> parts = EnumSet.range(Part.LOAD, Part.LARGE);
    int rounds = 3;
    int seconds = 2;
    String loads = "";
    String etcd = "target/etcd/etcd";
    for (int i = 0; i < arguments.length; i += 2) {
      String name = arguments[i];
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(name + " is unknown or needs a value");
      }
      String value = arguments[i + 1];
      switch (name) {
        case "--parts" -> parts = parts(value);
        case "--rounds" -> rounds = positive(name, value);
        case "--seconds" -> seconds = positive(name, value);
        case "--loads" -> loads = value;
        case "--etcd" -> etcd = value;
        default -> throw new IllegalArgumentException("unknown argument " + name);
      }
    }
    return new Plan(
        parts,
        rounds,
        Duration.ofSeconds(seconds),
        Pattern.compile(loads),
        Path.of(etcd).toAbsolutePath());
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

  private static int positive(String name, String value) {
    if (!value.matches("[1-9][0-9]{0,5}")) {
      throw new IllegalArgumentException(name + " must be from 1 to 999999, not " + value);
    }
    return Integer.parseInt(value);
  }
}
