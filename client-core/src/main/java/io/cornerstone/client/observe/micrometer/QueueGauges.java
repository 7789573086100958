package io.cornerstone.client.observe.micrometer;

import static java.util.stream.Collectors.toSet;

import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.internal.environment.TimeLimits;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.ToDoubleFunction;

/**
 * The gauges of one queue. Observers with the same registry and tags share them, since a registry
 * keeps the first gauge of a name. They show the last measurement, and NaN when that is too old.
 */
final class QueueGauges {
  private static final Duration AGE_MAX = Duration.ofMinutes(1);
  private static final Map<MeterRegistry, Map<Tags, QueueGauges>> REGISTERED = new WeakHashMap<>();
  private static final Map<String, ToDoubleFunction<QueueDepth>> COUNTS =
      Map.of(
          "waiting", QueueDepth::waiting,
          "taken", QueueDepth::taken,
          "delayed", QueueDepth::delayed,
          "dead", QueueDepth::dead);

  private record Measurement(QueueDepth depth, long atNanos) {}

  private final Clock clock;
  private final Map<String, Meter.Id> ids = new HashMap<>(); // A gauge can refer to its registry.
  private volatile Measurement last;
  private volatile double waitSeconds = Double.NaN;

  private QueueGauges(Clock clock, Measurement first) {
    this.clock = clock;
    this.last = first;
  }

  static void record(MeterRegistry registry, Tags tags, QueueDepth depth) {
    Clock clock = registry.config().clock();
    Measurement now = new Measurement(depth, clock.monotonicTime());
    QueueGauges gauges;
    synchronized (REGISTERED) {
      gauges =
          REGISTERED
              .computeIfAbsent(registry, _ -> new HashMap<>())
              .computeIfAbsent(tags, _ -> new QueueGauges(clock, now));
    }
    gauges.last = now;
    gauges.register(registry, tags);
  }

  /** Adds to the last measurement. A queue without gauges is ignored. */
  static void recordWait(MeterRegistry registry, Tags tags, Duration longestWait) {
    synchronized (REGISTERED) {
      QueueGauges gauges = REGISTERED.getOrDefault(registry, Map.of()).get(tags);
      if (gauges != null) {
        gauges.waitSeconds = TimeLimits.millis(longestWait) / 1000.0;
      }
    }
  }

  /** Registers those that are new or were removed. Micrometer warns of any other. */
  private synchronized void register(MeterRegistry registry, Tags tags) {
    ids.values().retainAll(registry.getMeters().stream().map(Meter::getId).collect(toSet()));
    COUNTS.forEach((state, count) ->
        ids.computeIfAbsent(
            state,
            absent ->
                Gauge.builder("etcd.recipes.queue.items", () -> read(count))
                    .tags(tags.and("state", state))
                    .register(registry)
                    .getId()));
    registerAge(registry, "etcd.recipes.queue.oldest.age", tags, QueueGauges::ageSeconds);
    registerAge(registry, "etcd.recipes.queue.waiting.age", tags, depth -> waitSeconds);
  }

  private void registerAge(
      MeterRegistry registry, String name, Tags tags, ToDoubleFunction<QueueDepth> seconds) {
    ids.computeIfAbsent(
        name,
        absent ->
            Gauge.builder(name, () -> read(seconds))
                .baseUnit("seconds")
                .tags(tags)
                .register(registry)
                .getId());
  }

  private static double ageSeconds(QueueDepth depth) {
    return depth.oldestAge().map(age -> TimeLimits.millis(age) / 1000.0).orElse(Double.NaN);
  }

  private double read(ToDoubleFunction<QueueDepth> value) {
    Measurement known = last;
    boolean isFresh = clock.monotonicTime() - known.atNanos() <= AGE_MAX.toNanos();
    return isFresh ? value.applyAsDouble(known.depth()) : Double.NaN;
  }
}
