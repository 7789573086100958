package io.cornerstone.client.observe.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleSupplier;

/**
 * Gauges that several observers contribute to. A registry keeps the first gauge of a name and tags
 * and ignores later ones, and it does not reveal what a gauge reads. So this class remembers that,
 * without keeping a registry or an observer from being collected.
 */
final class SummedGauges {
  private static final Map<MeterRegistry, List<Entry>> REGISTERED = new WeakHashMap<>();

  /** The gauge is weak since it can refer to its registry. */
  private record Entry(String name, Tags tags, WeakReference<Meter> gauge, Sum sum) {
    @SuppressWarnings("ReferenceEquality") // A gauge that has replaced another one is equal to it.
    boolean isOf(Meter meter) {
      return gauge.get() == meter;
    }
  }

  private SummedGauges() {}

  /** Returns a number that counts in the gauge as long as the caller refers to it. */
  static AtomicInteger newPart(MeterRegistry registry, String name, Tags tags) {
    Count part = new Count();
    find(registry, name, tags, false).add(part);
    return part;
  }

  /** Adds an age in seconds, as long as the caller refers to it. The gauge shows the greatest. */
  static void addAge(MeterRegistry registry, String name, Tags tags, DoubleSupplier age) {
    find(registry, name, tags, true).add(age);
  }

  private static Sum find(MeterRegistry registry, String name, Tags tags, boolean isAge) {
    synchronized (REGISTERED) {
      List<Entry> entries = REGISTERED.computeIfAbsent(registry, _ -> new ArrayList<>());
      List<Meter> meters = registry.getMeters();
      entries.removeIf(entry -> meters.stream().noneMatch(entry::isOf));
      return entries.stream()
          .filter(entry -> entry.name.equals(name) && entry.tags.equals(tags))
          .findFirst()
          .orElseGet(() -> register(registry, name, tags, isAge, entries))
          .sum;
    }
  }

  private static Entry register(
      MeterRegistry registry, String name, Tags tags, boolean isAge, List<Entry> entries) {
    Sum fresh = new Sum(isAge ? Math::max : Double::sum);
    Gauge gauge =
        Gauge.builder(name, fresh, Sum::value)
            .tags(tags)
            .baseUnit(isAge ? "seconds" : null)
            .strongReference(true)
            .register(registry);
    // A filter of the registry can map different tags to one gauge.
    Sum sum = entries.stream().filter(e -> e.isOf(gauge)).map(Entry::sum).findAny().orElse(fresh);
    Entry entry = new Entry(name, tags, new WeakReference<>(gauge), sum);
    entries.add(entry);
    return entry;
  }

  private static final class Count extends AtomicInteger implements DoubleSupplier {
    private static final long serialVersionUID = 1;

    @Override
    public double getAsDouble() {
      return get();
    }
  }

  private static final class Sum {
    private final Set<DoubleSupplier> parts = Collections.newSetFromMap(new WeakHashMap<>());
    private final DoubleBinaryOperator combine;

    Sum(DoubleBinaryOperator combine) {
      this.combine = combine;
    }

    synchronized void add(DoubleSupplier part) {
      parts.add(part);
    }

    synchronized double value() {
      return parts.stream().mapToDouble(DoubleSupplier::getAsDouble).reduce(0, combine);
    }
  }
}
