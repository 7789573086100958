package io.cornerstone.benchmarks;

import java.util.List;

/** Combines the results of several rounds. */
public final class Median {
  private Median() {}

  /** Returns the median of at least one value. */
  public static double of(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }
}
