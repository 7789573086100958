package io.cornerstone.benchmarks.server;

import io.cornerstone.benchmarks.ClosedLoop;
import io.cornerstone.benchmarks.ClosedLoop.Step;
import io.cornerstone.benchmarks.LoadResult;
import io.cornerstone.benchmarks.Median;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the start, warm-up, recovery and memory of one server. Results are values by their
 * names.
 */
final class LifeCycle {
  private static final int WARM_UP_SECONDS = 24;
  private static final int STEADY_SECONDS = 6;
  private static final int EARLY_SECONDS = 5;
  private static final Duration FIRST_SECONDS = Duration.ofSeconds(3);

  private LifeCycle() {}

  static Map<String, Double> start(ServerBinary binary) throws IOException {
    Map<String, Double> results = new LinkedHashMap<>();
    Stopwatch watch = Stopwatch.start();
    try (Subject subject = Subject.start(binary, 1)) {
      Load.fill(subject, 1);
      results.put("process start to first write, s", watch.seconds());
      results.put("resident memory, empty, MB", subject.residentMegabytes());
      Load.fill(subject, 100_000);
      results.put("first write after kill -9 with 100,000 keys, s", recover(subject));
    }
    return results;
  }

  /** Loads a new process at once. The steady rate is the median of the last seconds. */
  static Map<String, Double> warmUp(ServerBinary binary) throws InterruptedException {
    List<Double> rates = new ArrayList<>();
    List<Double> ends = new ArrayList<>();
    Stopwatch watch = Stopwatch.start();
    try (Subject subject = Subject.start(binary, 1)) {
      Load load = Load.put(100);
      List<Step> steps = load.prepare().apply(subject);
      while (rates.size() < WARM_UP_SECONDS) {
        rates.add(Rate.measure(subject, load, steps, Duration.ofSeconds(1)).perSecond());
        ends.add(watch.seconds());
      }
    }
    double steady = Median.of(rates.subList(WARM_UP_SECONDS - STEADY_SECONDS, WARM_UP_SECONDS));
    int slowSeconds = (int) rates.stream().takeWhile(rate -> rate < 0.8 * steady).count();
    Map<String, Double> results = new LinkedHashMap<>();
    results.put("puts in the first second", rates.get(0));
    results.put("puts in the fifth second", rates.get(EARLY_SECONDS - 1));
    results.put("puts per second, steady", steady);
    results.put("process start to 80 % of the steady rate, s", ends.get(slowSeconds));
    return results;
  }

  /** Loads a new process for three seconds, from the moment at which it serves clients. */
  static Map<String, Double> firstSeconds(ServerBinary binary) throws InterruptedException {
    try (Subject subject = Subject.start(binary, 1)) {
      LoadResult result = ClosedLoop.measure(Load.put(100).prepare().apply(subject), FIRST_SECONDS);
      if (result.failures() > 0) {
        throw new IllegalStateException(result.failures() + " of the first puts failed");
      }
      return Map.of(
          "puts in the first three seconds", result.perSecond() * FIRST_SECONDS.toSeconds());
    }
  }

  static Map<String, Double> largeStore(ServerBinary binary) throws IOException {
    int keys = 1_000_000;
    Map<String, Double> results = new LinkedHashMap<>();
    try (Subject subject = Subject.start(binary, 1)) {
      Stopwatch loading = Stopwatch.start();
      Load.fill(subject, keys);
      results.put("write them, s", loading.seconds());
      results.put("resident memory, MB", subject.residentMegabytes());
      results.put("first write after kill -9, s", recover(subject));
      Stopwatch joining = Stopwatch.start();
      awaitKeys(subject.cluster().addMember(), keys);
      results.put("add an empty member, until it has all keys, s", joining.seconds());
    }
    return results;
  }

  private static double recover(Subject subject) {
    subject.disconnect();
    subject.firstMember().kill();
    Stopwatch watch = Stopwatch.start();
    subject.firstMember().restart();
    Load.fill(subject, 1);
    return watch.seconds();
  }

  /** Waits until the member has the keys itself; does not ask other members. */
  private static void awaitKeys(ServerProcess member, int keys) {
    GetOptions count = GetOptions.DEFAULT.withSerializable().withCountOnly();
    try (Client client = Client.connect(member.clientUrl().toString())) {
      Polling.await(
          Duration.ofMinutes(10),
          "all keys at " + member.name(),
          () -> client.kv().get(Load.ALL_KEYS, count).join().count() == keys);
    }
  }
}
