package io.cornerstone.server.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Creates and holds the metrics of one server or proxy. Thread-safe.
 *
 * <p>The Prometheus client is not used: frameworks set its version, and most versions reject some
 * of etcd's names, such as gauges that end in {@code _total}.
 */
public final class Instruments {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final String COUNTER = "counter";
  private static final String GAUGE = "gauge";
  private static final String HISTOGRAM = "histogram";

  /** In the order of the output. */
  private final ConcurrentMap<String, Metric> metrics = new ConcurrentSkipListMap<>();

  /** Receives the series of a gauge during a scrape. */
  interface Callback {
    void call(double value, String... labelValues);
  }

  Counter counter(String name, String help) {
    return counters(name, help).labelValues();
  }

  /** Registers a counter whose value is read on each scrape. */
  public void counter(String name, String help, DoubleSupplier value) {
    register(new Metric(name, help, COUNTER, List.of(), () -> read(value)));
  }

  Family<Counter> counters(String name, String help, String... labels) {
    return family(name, help, COUNTER, Counter::new, labels);
  }

  Gauge gauge(String name, String help) {
    return gauges(name, help).labelValues();
  }

  /** Registers a gauge whose value is read on each scrape. */
  public void gauge(String name, String help, DoubleSupplier value) {
    register(new Metric(name, help, GAUGE, List.of(), () -> read(value)));
  }

  /** Registers a gauge whose label values, too, are determined on each scrape. */
  void gauge(String name, String help, Consumer<Callback> values, String... labels) {
    register(new Metric(name, help, GAUGE, List.of(labels), () -> readAll(values)));
  }

  Family<Gauge> gauges(String name, String help, String... labels) {
    return family(name, help, GAUGE, Gauge::new, labels);
  }

  /** Creates a histogram in seconds. The bucket bounds start at {@code first} and double. */
  Histogram seconds(String name, String help, double first, int buckets) {
    return doubling(name, help, first, buckets);
  }

  /** Creates a histogram in any unit. The bucket bounds start at {@code first} and double. */
  Histogram doubling(String name, String help, double first, int buckets) {
    return histograms(name, help, doublingBounds(first, buckets)).labelValues();
  }

  Family<Histogram> histograms(String name, String help, double[] bounds, String... labels) {
    return family(name, help, HISTOGRAM, () -> new Histogram(bounds), labels);
  }

  /** Returns the current values of all metrics in the Prometheus text format. */
  public String text() {
    return TextFormat.of(metrics.values());
  }

  static double[] doublingBounds(double first, int buckets) {
    double[] bounds = new double[buckets];
    for (int i = 0; i < buckets; i++) {
      bounds[i] = first * (1L << i);
    }
    return bounds;
  }

  static double toSeconds(long nanos) {
    return nanos / NANOS_PER_SECOND;
  }

  static double toMillis(long nanos) {
    return nanos / NANOS_PER_MILLI;
  }

  private <S extends Series> Family<S> family(
      String name, String help, String type, Supplier<S> newSeries, String... labels) {
    Family<S> family = new Family<>(name, labels.length, newSeries);
    register(new Metric(name, help, type, List.of(labels), family::series));
    return family;
  }

  private void register(Metric metric) {
    if (metrics.putIfAbsent(metric.name(), metric) != null) {
      throw new IllegalArgumentException("the metric exists already: " + metric.name());
    }
  }

  private static Map<List<String>, Series> read(DoubleSupplier value) {
    return readAll(callback -> callback.call(value.getAsDouble()));
  }

  private static Map<List<String>, Series> readAll(Consumer<Callback> values) {
    Map<List<String>, Series> series = new HashMap<>();
    values.accept((value, labelValues) ->
        series.put(List.of(labelValues), (samples, buckets) -> samples.accept("", value)));
    return series;
  }
}
