package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipeClient.Members;
import io.cornerstone.benchmarks.recipes.RecipeClient.Step;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** One measurement of {@link RecipeLoad} in which a client writes, and others listen. */
final class FollowerLoad {
  private static final int VALUE_BYTES = 256;

  private final Duration time;
  private final Semaphore reports = new Semaphore(0);
  private int values;

  FollowerLoad(Duration time) {
    this.time = time;
  }

  /**
   * All members of a group or a service join at once; the rate ends when a listener knows them all.
   * Then one of them changes its value, again and again.
   */
  Map<Metric, Double> members(Members writer, Members reader, int count) throws Exception {
    reader.listen(size -> {
      if (size == count) {
        reports.release();
      }
    });
    Stopwatch watch = Stopwatch.start();
    Members.Member first = writer.join(nextValue());
    for (int i = 1; i < count; i++) {
      Members.Member _ = writer.join(nextValue());
    }
    awaitReports(1);
    double perSecond = count / watch.seconds();
    return rateAndMedian(perSecond, medianMillis(time, () -> change(first, 1)));
  }

  /**
   * Opens and closes a cache for half of the time; the rate is that of the keys that it loads. Then
   * one key changes, again and again.
   */
  Map<Metric, Double> cache(RecipeClient writer, RecipeClient reader, String name, int keys)
      throws Exception {
    Duration half = time.dividedBy(2);
    writer.write(name, keys, nextValue());
    double startMillis = medianMillis(half, () -> reader.follow(name, () -> {}).run());
    Step _ = reader.follow(name, reports::release);
    return rateAndMedian(
        keys * 1_000 / startMillis,
        medianMillis(half, () -> change(value -> writer.set(name + "/0", value), 1)));
  }

  /** A change of a configuration lasts until the listeners of all readers have it. */
  Map<Metric, Double> config(RecipeClient writer, List<RecipeClient> readers, String name)
      throws Exception {
    String key = name + "/0";
    writer.write(name, 1, nextValue());
    for (RecipeClient reader : readers) {
      reader.followConfig(key, reports::release);
    }
    Step change = () -> change(value -> writer.set(key, value), readers.size());
    return Map.of(Metric.P50_MILLIS, medianMillis(time, change));
  }

  private void change(Members.Member target, int listeners) throws Exception {
    target.update(nextValue());
    awaitReports(listeners);
  }

  /** Each value differs, since a listener is not called for an equal one. */
  private byte[] nextValue() {
    return ByteBuffer.allocate(VALUE_BYTES).putInt(values++).array();
  }

  private void awaitReports(int count) throws InterruptedException {
    if (!reports.tryAcquire(count, RecipeLoad.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException("a listener was not called");
    }
  }

  /** Repeats a step for a time, and at least once. */
  static double medianMillis(Duration time, Step step) throws Exception {
    Histogram latencies = new Histogram(3);
    Stopwatch whole = Stopwatch.start();
    do {
      Stopwatch watch = Stopwatch.start();
      step.run();
      latencies.recordValue(watch.nanos());
    } while (whole.nanos() < time.toNanos());
    return latencies.getValueAtPercentile(50) / 1e6;
  }

  private static Map<Metric, Double> rateAndMedian(double perSecond, double millis) {
    return new EnumMap<>(Map.of(Metric.PER_SECOND, perSecond, Metric.P50_MILLIS, millis));
  }
}
