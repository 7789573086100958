package io.cornerstone.server.metrics;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjDoubleConsumer;

/** A value that rises and falls. Thread-safe. */
final class Gauge implements Series {
  private final AtomicLong bits = new AtomicLong();

  void set(double value) {
    bits.set(Double.doubleToRawLongBits(value));
  }

  void add(double amount) {
    bits.updateAndGet(old -> Double.doubleToRawLongBits(Double.longBitsToDouble(old) + amount));
  }

  @Override
  public void report(ObjDoubleConsumer<String> samples, ObjDoubleConsumer<String> buckets) {
    samples.accept("", Double.longBitsToDouble(bits.get()));
  }
}
