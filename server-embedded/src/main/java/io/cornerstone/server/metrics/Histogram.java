package io.cornerstone.server.metrics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.ObjDoubleConsumer;

/**
 * Counts observations in buckets. Thread-safe. The reported count always matches the buckets; the
 * sum may differ from them by the observations that are in progress.
 */
final class Histogram implements Series {
  private final double[] bounds;
  private final AtomicLongArray counts; // The last one is for values above all bounds.
  private final DoubleAdder sum = new DoubleAdder();

  /**
   * @param bounds inclusive upper bounds, ascending
   */
  Histogram(double[] bounds) {
    this.bounds = bounds;
    this.counts = new AtomicLongArray(bounds.length + 1);
  }

  void observe(double value) {
    int bucket = 0;
    while (bucket < bounds.length && value > bounds[bucket]) {
      bucket++;
    }
    counts.incrementAndGet(bucket);
    sum.add(value);
  }

  @Override
  public void report(ObjDoubleConsumer<String> samples, ObjDoubleConsumer<String> buckets) {
    double count = 0;
    for (int i = 0; i <= bounds.length; i++) {
      count += (double) counts.get(i);
      double bound = i < bounds.length ? bounds[i] : Double.POSITIVE_INFINITY;
      buckets.accept(TextFormat.number(bound), count);
    }
    samples.accept("_sum", sum.sum());
    samples.accept("_count", count);
  }
}
