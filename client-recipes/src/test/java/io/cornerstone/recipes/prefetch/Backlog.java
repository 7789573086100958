package io.cornerstone.recipes.prefetch;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Items or due timers in a simulation, whose names are their numbers. */
final class Backlog {
  static final String NAME = "work";

  enum Kind {
    QUEUE,
    TIMERS
  }

  record Run(int number, int attempt) {}

  interface Handler {
    void handle(int number) throws Exception;
  }

  interface Scenario {
    void run(Backlog backlog) throws Exception;
  }

  final World world;
  final SimulatedCluster cluster;
  final Coordinator producer;

  /** Each start of a handler. */
  final List<Run> runs = new ArrayList<>();

  private final Kind kind;
  private final QueueKeys keys;
  private int added;

  private Backlog(World world, Kind kind) {
    this.world = world;
    this.kind = kind;
    this.cluster = world.cluster(1);
    this.producer = Coordinator.of(cluster.newClient());
    this.keys = kind == Kind.QUEUE ? new QueueKeys(NAME) : new TimerKeys(NAME).queue();
  }

  static void run(Kind kind, Scenario scenario) {
    Simulation.run(1, world -> scenario.run(new Backlog(world, kind)));
  }

  static QueueOptions prefetch(int prefetch) {
    return QueueOptions.DEFAULT.withPrefetch(prefetch);
  }

  Instance start(String name) {
    return Instance.start(world, cluster, name);
  }

  void add(int count) {
    WorkQueue<String> queue = producer.queue(NAME, Codec.UTF8).async();
    TimerStore store = new TimerStore(client(), new TimerKeys(NAME));
    for (int end = added + count; added < end; added = Math.min(end, added + 100)) {
      world.await(
          CompletableFuture.allOf(
              IntStream.range(added, Math.min(end, added + 100))
                  .mapToObj(i ->
                      kind == Kind.QUEUE
                          ? queue.put("" + i)
                          : store.set("" + i, longAgo(i), Bytes.EMPTY))
                  .toArray(CompletableFuture<?>[]::new)));
    }
    world.await(queue.closeAsync());
  }

  private static Schedule longAgo(int number) {
    return Schedule.at(Instant.EPOCH.plusSeconds(1L + number));
  }

  @CanIgnoreReturnValue
  Registration handle(
      Coordinator coordinator, QueueOptions options, int concurrency, Handler handler) {
    if (kind == Kind.TIMERS) {
      return coordinator
          .timers(NAME, Codec.UTF8, options)
          .onDue(concurrency, timer -> begin(timer.key(), timer.attempt(), handler));
    }
    return coordinator
        .queue(NAME, Codec.UTF8, options)
        .startWorker(
            concurrency,
            item -> {
              begin(item.payload(), item.deliveries(), handler);
              return List.of();
            });
  }

  private void begin(String name, int attempt, Handler handler) throws Exception {
    runs.add(new Run(Integer.parseInt(name), attempt));
    handler.handle(Integer.parseInt(name));
  }

  /** Blocks a handler. */
  void await(CompletableFuture<?> gate) throws InterruptedException {
    Deadline.never(client()).await(gate);
  }

  void awaitRuns(int count) {
    world.await(count + " runs", () -> runs.size() >= count);
  }

  void pass(long millis) {
    world.advance(Duration.ofMillis(millis));
  }

  long taken() {
    return world.await(client().kv().get(keys.allTaken(), GetOptions.DEFAULT)).count();
  }

  /** The items and timers that are due and not done, whether they are taken or not. */
  long left() {
    return world.await(client().kv().get(keys.allReady(), GetOptions.DEFAULT)).count();
  }

  /** How many claims each consumer has sent, won or lost. Each writes the consumer's key. */
  List<Long> claimsSent() {
    return world
        .await(client().kv().get(KeyRange.prefix(keys.consumers()), GetOptions.DEFAULT))
        .kvs()
        .stream()
        .map(key -> key.version() - 1)
        .toList();
  }

  ClaimSizes watchClaims() {
    return new ClaimSizes(client(), keys);
  }

  Client client() {
    return producer.client();
  }
}
