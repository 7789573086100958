package io.cornerstone.client.observe.micrometer;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.internal.environment.TimeLimits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Records meters of a client in a Micrometer registry.
 *
 * <pre>{@code
 * client.observe(new MicrometerObserver(registry, Tag.of("cluster", "orders")));
 * }</pre>
 *
 * <table>
 * <caption>Meters</caption>
 * <tr><td>{@code etcd.client.calls}<td>timer by {@code method} and {@code outcome}
 * <tr><td>{@code etcd.client.call.attempts}<td>counter by {@code method}; the difference to
 *     the timer's count is the number of retries
 * <tr><td>{@code etcd.client.streams.opened}, {@code .lost}<td>counters by {@code method}
 * <tr><td>{@code etcd.client.watchers}, {@code etcd.client.leases}<td>gauges
 * <tr><td>{@code etcd.client.watchers.ended}<td>counter by {@code reason}
 * <tr><td>{@code etcd.client.watchers.resynced}<td>counter
 * <tr><td>{@code etcd.client.leases.lost}<td>counter by {@code cause}
 * <tr><td>{@code etcd.recipes.waits}<td>timer by {@code kind}, {@code name} and {@code outcome}
 * <tr><td>{@code etcd.recipes.holds}<td>timer by {@code kind} and {@code name}
 * <tr><td>{@code etcd.recipes.held}, {@code .oldest.age}<td>gauges by {@code kind} and {@code name}
 * <tr><td>{@code etcd.recipes.losses}<td>counter by {@code kind}, {@code name} and {@code cause}
 * <tr><td>{@code etcd.recipes.leading}, {@code etcd.recipes.candidates}<td>gauges by {@code name}
 * <tr><td>{@code etcd.recipes.leader.changes}<td>counter by {@code name}
 * <tr><td>{@code etcd.recipes.handlers}<td>timer by {@code kind}, {@code name} and {@code outcome}
 * <tr><td>{@code etcd.recipes.handlers.cutoffs}<td>counter by {@code kind} and {@code name}
 * <tr><td>{@code etcd.recipes.partitions.owned}<td>gauge by {@code name}
 * <tr><td>{@code etcd.recipes.queue.items}<td>gauge by {@code name} and {@code state}
 * <tr><td>{@code etcd.recipes.queue.oldest.age}, {@code .waiting.age}<td>gauges by {@code name}
 * <tr><td>{@code etcd.recipes.job.success.age}, {@code etcd.recipes.job.overdue}<td>gauges by
 *     {@code name}, for up to 2,000 jobs
 * </table>
 *
 * <p>A registry gets at most 50 names for each kind; the others count as {@code (other)}. Except
 * for queues, ids in a name become {@code *}.
 *
 * <p>Use one observer per client. Gauges count from when the observer was added. Observers with the
 * same registry and tags share their meters: a gauge is then the sum over their clients, or the
 * greatest age.
 */
public final class MicrometerObserver implements ClientObserver, RecipeObserver {
  private static final String PARTITIONS = "partitions";
  private static final String ELECTION = "election";

  // By label, so they are as bounded as the series.
  private final Map<String, AtomicInteger> partitions = new ConcurrentHashMap<>();
  private final Map<String, AtomicInteger> leaderships = new ConcurrentHashMap<>();
  private final Map<String, AtomicInteger> candidates = new ConcurrentHashMap<>();
  private final Map<Tags, HoldGauges> holds = new ConcurrentHashMap<>();

  private final MeterRegistry registry;
  private final Tags tags;
  private final AtomicInteger watchers;
  private final AtomicInteger leases;
  private final NameLabels names;

  /** Creates an observer whose meters all have these tags. */
  public MicrometerObserver(MeterRegistry registry, Tag... tags) {
    this.registry = requireNonNull(registry, "registry");
    this.tags = Tags.of(requireNonNull(tags, "tags"));
    this.watchers = SummedGauges.newPart(registry, "etcd.client.watchers", this.tags);
    this.leases = SummedGauges.newPart(registry, "etcd.client.leases", this.tags);
    this.names = NameLabels.of(registry);
  }

  @Override
  public CallObserver callStarted(String method) {
    Timer.Sample sample = Timer.start(registry);
    return outcome -> {
      Tags ofMethod = tags.and("method", method);
      sample.stop(timer("etcd.client.calls", ofMethod.and("outcome", outcome.label())));
      counter("etcd.client.call.attempts", ofMethod).increment(outcome.attempts());
    };
  }

  @Override
  public void streamOpened(String method, String endpoint, int users) {
    count("etcd.client.streams.opened", "method", method);
  }

  @Override
  public void streamLost(String method, String endpoint, String reason) {
    count("etcd.client.streams.lost", "method", method);
  }

  @Override
  public void watcherStarted() {
    watchers.incrementAndGet();
  }

  @Override
  public void watcherEnded(WatchEnd end) {
    decrement(watchers);
    count("etcd.client.watchers.ended", "reason", end.getClass().getSimpleName());
  }

  @Override
  public void watcherResynced(long revision, int events) {
    counter("etcd.client.watchers.resynced", tags).increment();
  }

  @Override
  public void leaseKept(LeaseId lease) {
    leases.incrementAndGet();
  }

  @Override
  public void leaseEnded(LeaseId lease, LeaseState last) {
    decrement(leases);
    if (last instanceof LeaseState.Lost lost) {
      count("etcd.client.leases.lost", "cause", lost.cause().name());
    }
  }

  @Override
  public void waitEnded(String kind, String name, Duration waited, String outcome) {
    timer("etcd.recipes.waits", of(kind, name).and("outcome", outcome))
        .record(TimeLimits.nanos(waited), TimeUnit.NANOSECONDS);
  }

  @Override
  public void campaignStarted(String election) {
    var _ = leaderships(election);
    var _ = candidates(election);
  }

  @Override
  public void candidateEntered(String election) {
    candidates(election).incrementAndGet();
  }

  @Override
  public void candidateLeft(String election) {
    decrement(candidates(election));
  }

  @Override
  public void holdBegan(String kind, String name) {
    switch (kind) {
      case PARTITIONS -> ownedPartitions(name).incrementAndGet();
      case ELECTION -> leaderships(name).incrementAndGet();
      default -> holds(of(kind, name)).began();
    }
  }

  @Override
  public void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {
    Tags recipe = of(kind, name);
    switch (kind) {
      case PARTITIONS -> decrement(ownedPartitions(name));
      case ELECTION -> decrement(leaderships(name));
      default -> holds(recipe).ended(held);
    }
    timer("etcd.recipes.holds", recipe).record(TimeLimits.nanos(held), TimeUnit.NANOSECONDS);
    lossCause.ifPresent(
        cause -> counter("etcd.recipes.losses", recipe.and("cause", cause)).increment());
  }

  @Override
  public void leaderChanged(String election) {
    count("etcd.recipes.leader.changes", "name", names.label(ELECTION, election));
  }

  @Override
  public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
    HandlerMeters meters = handlers(kind, name);
    (hasFailed ? meters.failed() : meters.ok())
        .record(TimeLimits.nanos(took), TimeUnit.NANOSECONDS);
  }

  @Override
  public void handlerCutOff(String kind, String name, Duration took) {
    handlers(kind, name).cutOffs().increment();
  }

  private record HandlerMeters(Timer ok, Timer failed, Counter cutOffs) {}

  /** Creates all three series when the first run ends, so that later runs show as increases. */
  private HandlerMeters handlers(String kind, String name) {
    Tags recipe = of(kind, name);
    return new HandlerMeters(
        timer("etcd.recipes.handlers", recipe.and("outcome", "ok")),
        timer("etcd.recipes.handlers", recipe.and("outcome", "failed")),
        counter("etcd.recipes.handlers.cutoffs", recipe));
  }

  @Override
  public void queueMeasured(String name, QueueDepth depth) {
    String label = names.label("queue", name);
    if (!label.equals(NameLabels.OTHER)) { // The last depth of any queue would mislead.
      QueueGauges.record(registry, tags.and("name", label), depth);
    }
  }

  @Override
  public void backlogMeasured(String name, Duration longestWait) {
    QueueGauges.recordWait(registry, tags.and("name", names.label("queue", name)), longestWait);
  }

  @Override
  public void jobMeasured(String name, Duration sinceSuccess) {
    JobGauges.record(
        registry, "etcd.recipes.job.success.age", tags.and("name", name), sinceSuccess);
  }

  @Override
  public void jobDelayMeasured(String name, Duration overdue) {
    JobGauges.record(registry, "etcd.recipes.job.overdue", tags.and("name", name), overdue);
  }

  private AtomicInteger ownedPartitions(String name) {
    return partitions.computeIfAbsent(
        names.label(PARTITIONS, name),
        label ->
            SummedGauges.newPart(
                registry, "etcd.recipes.partitions.owned", tags.and("name", label)));
  }

  private AtomicInteger leaderships(String election) {
    return leaderships.computeIfAbsent(
        names.label(ELECTION, election),
        label -> SummedGauges.newPart(registry, "etcd.recipes.leading", tags.and("name", label)));
  }

  private AtomicInteger candidates(String election) {
    return candidates.computeIfAbsent(
        names.label(ELECTION, election),
        label ->
            SummedGauges.newPart(registry, "etcd.recipes.candidates", tags.and("name", label)));
  }

  /** With {@code Tags}, the compiler would choose an overload that Micrometer 1.13 lacks. */
  private Counter counter(String name, Iterable<Tag> labels) {
    return registry.counter(name, labels);
  }

  /** Takes an {@code Iterable} for the same reason as {@link #counter}. */
  private Timer timer(String name, Iterable<Tag> labels) {
    return registry.timer(name, labels);
  }

  private HoldGauges holds(Tags recipe) {
    return holds.computeIfAbsent(recipe, absent -> new HoldGauges(registry, recipe));
  }

  private Tags of(String kind, String name) {
    return tags.and("kind", kind, "name", names.label(kind, name));
  }

  /** What has ended may have started before the observer was added. */
  private static void decrement(AtomicInteger count) {
    count.updateAndGet(value -> Math.max(0, value - 1));
  }

  private void count(String name, String key, String value) {
    counter(name, tags.and(key, value)).increment();
  }
}
