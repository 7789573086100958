package io.cornerstone.benchmarks.load;

import io.cornerstone.benchmarks.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The arguments of the load generator.
 *
 * @param endpoints endpoints to measure
 * @param workload the load
 */
record Arguments(List<String> endpoints, Workload workload) {
  static final String USAGE =
      """
      Usage: --endpoints URL[,URL...]
        --operations put,get   operations to measure, one run each
        --connections N        number of clients, each with its own connections (4)
        --outstanding N        calls in flight over all connections (64)
        --keys N               number of keys (10000)
        --value-bytes N        size of a value (256)
        --warm-up SECONDS      warm-up before the measurement (3)
        --seconds SECONDS      duration of the measurement (5)\
      """;

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a single line that names the argument
   */
  static Arguments parse(String... arguments) {
    Parser parser = new Parser();
    for (int i = 0; i < arguments.length; i++) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " is unknown or needs a value");
      } else {
        parser.set(arguments[i], arguments[++i]);
      }
    }
    return parser.finish();
  }

  private static final class Parser {
    private List<String> endpoints = List.of();
    private List<Workload.Operation> operations = Workload.DEFAULT.operations();
    private int connections = Workload.DEFAULT.connections();
    private int outstanding = Workload.DEFAULT.outstanding();
    private int keys = Workload.DEFAULT.keys();
    private int valueBytes = Workload.DEFAULT.valueBytes();
    private int warmUpSeconds = (int) Workload.DEFAULT.warmUp().toSeconds();
    private int seconds = (int) Workload.DEFAULT.duration().toSeconds();

    private void set(String name, String value) {
      switch (name) {
        case "--endpoints" -> endpoints = List.of(value.split(","));
        case "--operations" -> operations = operations(value);
        case "--connections" -> connections = number(name, value, 1);
        case "--outstanding" -> outstanding = number(name, value, 1);
        case "--keys" -> keys = number(name, value, 1);
        case "--value-bytes" -> valueBytes = number(name, value, 0);
        case "--warm-up" -> warmUpSeconds = number(name, value, 0);
        case "--seconds" -> seconds = number(name, value, 1);
        default -> throw new IllegalArgumentException("unknown argument " + name);
      }
    }

    private static List<Workload.Operation> operations(String names) {
      List<Workload.Operation> operations = new ArrayList<>();
      for (String name : names.split(",")) {
        try {
          operations.add(Workload.Operation.valueOf(name.toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException("--operations must be put or get, not " + name, e);
        }
      }
      return List.copyOf(operations);
    }

    private static int number(String name, String value, int least) {
      try {
        int number = Integer.parseInt(value);
        if (number >= least) {
          return number;
        }
      } catch (NumberFormatException e) {
        // Rejected below, like values that are too small.
      }
      throw new IllegalArgumentException(
          name + " must be a whole number of at least " + least + ", not " + value);
    }

    private Arguments finish() {
      if (endpoints.isEmpty()) {
        throw new IllegalArgumentException("--endpoints is missing");
      }
      Workload workload =
          new Workload(
              operations,
              connections,
              outstanding,
              keys,
              valueBytes,
              Duration.ofSeconds(warmUpSeconds),
              Duration.ofSeconds(seconds));
      return new Arguments(endpoints, workload);
    }
  }
}
