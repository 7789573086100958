package io.cornerstone.server.metrics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/**
 * A metric with one series for each combination of label values. Thread-safe.
 *
 * @param <S> the kind of series
 */
final class Family<S extends Series> {
  private final String name;
  private final int labelCount;
  private final Supplier<S> newSeries;
  private final ConcurrentMap<List<String>, S> series = new ConcurrentHashMap<>();

  Family(String name, int labelCount, Supplier<S> newSeries) {
    this.name = name;
    this.labelCount = labelCount;
    this.newSeries = newSeries;
  }

  /** Returns the series with these label values. A new one starts at 0. */
  S labelValues(String... values) {
    List<String> key = List.of(values);
    S known = series.get(key);
    if (known != null) {
      return known;
    }
    if (values.length != labelCount) {
      throw new IllegalArgumentException(name + " needs " + labelCount + " labels: " + key);
    }
    return series.computeIfAbsent(key, absent -> newSeries.get());
  }

  void remove(String... values) {
    series.remove(List.of(values));
  }

  /** Returns the current series by their label values. */
  Map<List<String>, S> series() {
    return Map.copyOf(series);
  }
}
