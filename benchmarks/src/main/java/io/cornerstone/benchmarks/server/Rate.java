package io.cornerstone.benchmarks.server;

import io.cornerstone.benchmarks.ClosedLoop;
import io.cornerstone.benchmarks.ClosedLoop.Step;
import io.cornerstone.benchmarks.LoadResult;
import io.cornerstone.benchmarks.Median;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Throughput, latency and CPU cost of a server under one load.
 *
 * @param serverMicros processor time of all members per unit of work
 * @param clientMicros processor time of clients and load generator per unit of work
 */
record Rate(double perSecond, double p99Millis, double serverMicros, double clientMicros) {
  /**
   * Measures each subject once per round, in turn, after a round of warm-up. Returns the medians.
   */
  static List<Rate> inTurn(List<Subject> subjects, Load load, Plan plan)
      throws InterruptedException {
    List<List<Step>> steps = subjects.stream().map(load.prepare()).toList();
    List<List<Rate>> rounds = new ArrayList<>();
    for (List<Step> warmUp : steps) {
      ClosedLoop.measure(warmUp, plan.duration());
      rounds.add(new ArrayList<>());
    }
    for (int round = 0; round < plan.rounds(); round++) {
      for (int i = 0; i < subjects.size(); i++) {
        rounds.get(i).add(measure(subjects.get(i), load, steps.get(i), plan.duration()));
      }
    }
    subjects.forEach(Subject::disconnect);
    return rounds.stream().map(Rate::median).toList();
  }

  static Rate measure(Subject subject, Load load, List<Step> steps, Duration duration)
      throws InterruptedException {
    Duration cpuBefore = subject.cpu();
    LoadResult result = ClosedLoop.measure(steps, duration);
    if (result.failures() > 0) {
      throw new IllegalStateException(load.name() + ": " + result.failures() + " calls failed");
    }
    long units = result.latencies().getTotalCount() * load.unitsPerStep();
    return new Rate(
        result.perSecond() * load.unitsPerStep(),
        result.millisAt(99),
        subject.cpu().minus(cpuBefore).toNanos() / 1e3 / units,
        result.cpuMicrosPerCall() / load.unitsPerStep());
  }

  private static Rate median(List<Rate> rounds) {
    return new Rate(
        median(rounds, Rate::perSecond),
        median(rounds, Rate::p99Millis),
        median(rounds, Rate::serverMicros),
        median(rounds, Rate::clientMicros));
  }

  private static double median(List<Rate> rounds, Function<Rate, Double> value) {
    return Median.of(rounds.stream().map(value).toList());
  }
}
