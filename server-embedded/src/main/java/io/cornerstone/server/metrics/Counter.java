package io.cornerstone.server.metrics;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjDoubleConsumer;

/** A count that only grows. Thread-safe. */
final class Counter implements Series {
  private final LongAdder count = new LongAdder();

  void inc() {
    count.increment();
  }

  void inc(long amount) {
    count.add(amount);
  }

  @Override
  public void report(ObjDoubleConsumer<String> samples, ObjDoubleConsumer<String> buckets) {
    samples.accept("", count.doubleValue());
  }
}
