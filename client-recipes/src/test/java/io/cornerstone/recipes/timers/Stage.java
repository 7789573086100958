package io.cornerstone.recipes.timers;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A simulated cluster with an instance that has no handler. All clocks start at {@link #NOON}. */
final class Stage {
  static final String NAME = "reminders";
  static final TimerKeys KEYS = new TimerKeys(NAME);
  static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
  static final Schedule HOURLY = cron("0 * * * *");
  static final QueueOptions THREE_ATTEMPTS = QueueOptions.DEFAULT.withDeliveriesMax(3);

  final World world;
  final SimulatedCluster cluster;
  final Client client;
  final CoordinatedTimers<String> timers;

  /** Each start, as "key payload hh:mm #attempt". */
  final List<String> runs = new ArrayList<>();

  private final List<Instance> instances = new ArrayList<>();

  interface Scenario {
    void run(Stage stage) throws Exception;
  }

  private Stage(World world) {
    this.world = world;
    this.cluster = world.cluster(1);
    Instance operator = start("operator");
    this.client = operator.coordinator().client();
    this.timers = timersOf(operator);
  }

  static void run(Scenario scenario) {
    run(1, scenario);
  }

  static void run(int seeds, Scenario scenario) {
    Simulation.run(seeds, world -> scenario.run(new Stage(world)));
  }

  static Schedule cron(String expression) {
    return Schedule.cron(expression, ZoneOffset.UTC);
  }

  /** A time of the first day, as "hh:mm". */
  static Instant time(String time) {
    return Instant.parse("2030-01-01T" + time + ":00Z");
  }

  static Schedule at(String time) {
    return Schedule.at(time(time));
  }

  static CoordinatedTimers<String> timersOf(Instance instance) {
    return instance.coordinator().timers(NAME, Codec.UTF8, THREE_ATTEMPTS);
  }

  Instance start(String name) {
    Instant now = instances.isEmpty() ? NOON : instances.get(0).now();
    Instance instance = Instance.start(world, cluster, name).setClock(now.toString());
    instances.add(instance);
    return instance;
  }

  /** Starts an instance whose handler notes each run, and then calls another handler. */
  @CanIgnoreReturnValue
  Instance handle(String name, CoordinatedTimers.Handler<String> handler) {
    Instance instance = start(name);
    timersOf(instance)
        .onDue(
            4,
            timer -> {
              String due = timer.scheduledAt().toString().substring(11, 16);
              runs.add(
                  "%s %s %s #%d".formatted(timer.key(), timer.payload(), due, timer.attempt()));
              handler.handle(timer);
            });
    pass(1);
    return instance;
  }

  @CanIgnoreReturnValue
  Instance handle(String name) {
    return handle(name, timer -> {});
  }

  /** Sets a multiple of 50 timers, whose keys end with their numbers. */
  void setMany(String prefix, int count, Schedule schedule) {
    TimerStore store = new TimerStore(client, KEYS);
    for (int first = 0; first < count; first += 50) {
      world.await(
          CompletableFuture.allOf(
              IntStream.range(first, first + 50)
                  .mapToObj(i -> store.set(prefix + i, schedule, Bytes.EMPTY))
                  .toArray(CompletableFuture<?>[]::new)));
    }
  }

  /** Blocks a handler of any instance. */
  void await(CompletableFuture<?> gate) throws InterruptedException {
    Deadline.never(client).await(gate);
  }

  /** Sets all clocks, and lets the instances act. */
  void jumpTo(Instant time) {
    instances.forEach(instance -> instance.setClock(time.toString()));
    pass(3);
  }

  void jumpTo(String time) {
    jumpTo(time(time));
  }

  void pass(int seconds) {
    world.advance(Duration.ofSeconds(seconds));
  }

  TimerStatus<String> status(String key) throws InterruptedException {
    return timers.get(key).orElseThrow();
  }

  /** The keys that belong to single timers. */
  List<KeyValue> stored() {
    return stored(world, client);
  }

  static List<KeyValue> stored(World world, Client client) {
    return world.await(client.kv().get(KEYS.all())).kvs().stream()
        .filter(kv ->
            !kv.key().utf8().matches(".*!timers/(fence|floor|clock/.*|consumers/.*|waiting/.*)"))
        .toList();
  }
}
