package io.cornerstone.client.observe.micrometer;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.TimeLimits;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The gauges of one metric of jobs, for one registry. An alert needs a gauge for each job, so their
 * bound is far above that of {@link NameLabels}. A gauge shows NaN once its job is no longer
 * measured, and then makes room for others.
 */
final class JobGauges {
  private static final int GAUGES_MAX = 2_000;
  private static final Duration AGE_MAX = Duration.ofMinutes(1);
  private static final Map<MeterRegistry, Map<String, JobGauges>> OF_REGISTRY = new WeakHashMap<>();

  private record Measurement(Duration age, long atNanos) {}

  /** Readers take no lock: a registry may hold its own while it reads. */
  private record Entry(Meter.Id id, AtomicReference<Measurement> last) {}

  private final String metric;
  private final Clock clock;
  private final Map<Tags, Entry> oldestFirst = new LinkedHashMap<>();

  private JobGauges(String metric, Clock clock) {
    this.metric = metric;
    this.clock = clock;
  }

  static void record(MeterRegistry registry, String metric, Tags tags, Duration age) {
    synchronized (OF_REGISTRY) {
      OF_REGISTRY
          .computeIfAbsent(registry, _ -> new HashMap<>())
          .computeIfAbsent(metric, _ -> new JobGauges(metric, registry.config().clock()))
          .update(registry, tags, age);
    }
  }

  private void update(MeterRegistry registry, Tags tags, Duration age) {
    Measurement now = new Measurement(age, clock.monotonicTime());
    Entry known = oldestFirst.remove(tags);
    if (known != null) {
      known.last().set(now);
      oldestFirst.put(tags, known);
    } else if (makeRoom(registry)) {
      AtomicReference<Measurement> last = new AtomicReference<>(now);
      Gauge gauge =
          Gauge.builder(metric, () -> seconds(last))
              .baseUnit("seconds")
              .tags(tags)
              .register(registry);
      oldestFirst.put(tags, new Entry(gauge.getId(), last));
    }
  }

  private boolean makeRoom(MeterRegistry registry) {
    if (oldestFirst.size() == GAUGES_MAX) {
      Iterator<Entry> all = oldestFirst.values().iterator();
      Entry oldest = all.next();
      if (Double.isNaN(seconds(oldest.last()))) {
        registry.remove(oldest.id());
        all.remove();
      }
    }
    return oldestFirst.size() < GAUGES_MAX;
  }

  private double seconds(AtomicReference<Measurement> last) {
    Measurement known = requireNonNull(last.get());
    boolean isFresh = clock.monotonicTime() - known.atNanos() <= AGE_MAX.toNanos();
    return isFresh ? TimeLimits.millis(known.age()) / 1000.0 : Double.NaN;
  }
}
