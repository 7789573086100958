package io.cornerstone.client.observe.micrometer;

import static java.util.Objects.requireNonNullElse;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.TimeLimits;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;

/**
 * The number of one observer's current holds with one kind and label, and the age of the oldest.
 */
final class HoldGauges {
  private final Clock clock;
  private final AtomicInteger count;

  /** The gauge reads it only as long as this field refers to it. */
  private final DoubleSupplier age = this::oldestSeconds;

  /** How many holds began at each time. */
  @GuardedBy("this")
  private final NavigableMap<Long, Integer> starts = new TreeMap<>();

  HoldGauges(MeterRegistry registry, Tags tags) {
    this.clock = registry.config().clock();
    this.count = SummedGauges.newPart(registry, "etcd.recipes.held", tags);
    SummedGauges.addAge(registry, "etcd.recipes.held.oldest.age", tags, age);
  }

  synchronized void began() {
    starts.merge(clock.monotonicTime(), 1, Integer::sum);
    count.incrementAndGet();
  }

  /** Events carry no identity, so this ends the hold whose start fits best. */
  synchronized void ended(Duration held) {
    if (starts.isEmpty()) {
      return; // It began before the observer was added.
    }
    long start = clock.monotonicTime() - TimeLimits.nanos(held);
    long before = requireNonNullElse(starts.floorKey(start), starts.firstKey());
    long after = requireNonNullElse(starts.ceilingKey(start), starts.lastKey());
    long closest = Math.abs(start - before) <= Math.abs(after - start) ? before : after;
    starts.computeIfPresent(closest, (same, holds) -> holds == 1 ? null : holds - 1);
    count.decrementAndGet();
  }

  private synchronized double oldestSeconds() {
    return starts.isEmpty() ? 0 : (clock.monotonicTime() - starts.firstKey()) / 1e9;
  }
}
