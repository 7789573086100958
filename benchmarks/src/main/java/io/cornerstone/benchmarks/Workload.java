package io.cornerstone.benchmarks;

import java.time.Duration;
import java.util.List;

/**
 * A load for a cluster. It runs in a closed loop: each response is followed by the next call.
 *
 * @param operations operations to measure, one run each
 * @param connections number of clients, each with its own connections
 * @param outstanding number of calls in flight over all connections
 * @param keys number of different keys
 * @param valueBytes size of a value
 * @param warmUp time before the measurement
 * @param duration duration of the measurement
 */
public record Workload(
    List<Operation> operations,
    int connections,
    int outstanding,
    int keys,
    int valueBytes,
    Duration warmUp,
    Duration duration) {
  public static final Workload DEFAULT =
      new Workload(
          List.of(Operation.PUT, Operation.GET),
          4,
          64,
          10_000,
          256,
          Duration.ofSeconds(3),
          Duration.ofSeconds(5));

  /** The operation of a call. */
  public enum Operation {
    PUT,
    /** A linearizable read of one key. */
    GET
  }
}
