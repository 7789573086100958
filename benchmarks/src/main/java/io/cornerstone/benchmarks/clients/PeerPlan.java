package io.cornerstone.benchmarks.clients;

import java.time.Duration;
import java.util.List;

/**
 * The size of the load for a client.
 *
 * @param endpoint URL of the server
 * @param warmUp warm-up before each measurement
 * @param duration duration of each measurement
 * @param watchers number of watchers of the same key
 * @param idleWatchers number of idle watchers whose memory is measured
 */
record PeerPlan(
    String endpoint, Duration warmUp, Duration duration, int watchers, int idleWatchers) {
  /** Returns the plan as arguments for another process. */
  List<String> toArguments() {
    return List.of(
        endpoint,
        Long.toString(warmUp.toMillis()),
        Long.toString(duration.toMillis()),
        Integer.toString(watchers),
        Integer.toString(idleWatchers));
  }

  static PeerPlan parse(String... arguments) {
    if (arguments.length != 5) {
      throw new IllegalArgumentException(
          "expected: endpoint, milliseconds of warm-up and of measuring, watchers, idle watchers");
    }
    return new PeerPlan(
        arguments[0],
        Duration.ofMillis(Long.parseLong(arguments[1])),
        Duration.ofMillis(Long.parseLong(arguments[2])),
        Integer.parseInt(arguments[3]),
        Integer.parseInt(arguments[4]));
  }
}
