package io.cornerstone.recipes.fleet;

import static io.cornerstone.recipes.fleet.Consumers.NAME;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.fleet.Fleet.Instance;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** The consumers of one queue, or of the timers with one name, and how long their items wait. */
final class QueueFleet {
  record Consumer(Instance instance, AutoCloseable coordinator) {}

  final boolean isOfTimers;
  final int lanes;
  final Fleet fleet;
  final World world;
  final QueueKeys keys;
  final List<Consumer> consumers = new ArrayList<>();
  final Map<String, Long> dueMillis = new LinkedHashMap<>();
  final Map<String, Long> waits = new LinkedHashMap<>();
  final Set<Integer> workers = new HashSet<>();
  final List<Integer> attempts = new ArrayList<>(); // The index of the consumer of each.
  final Set<Integer> broken = new HashSet<>(); // The handlers of these consumers throw.
  long workMillis;

  QueueFleet(World world, boolean isOfTimers, int lanes) {
    this.isOfTimers = isOfTimers;
    this.lanes = lanes;
    this.keys = isOfTimers ? new TimerKeys(NAME).queue() : new QueueKeys(NAME);
    this.world = world;
    this.fleet = new Fleet(world);
  }

  /** The consumers join the line in the order of their indexes. */
  void add(int count, Codec<String> codec) {
    for (int i = 0; i < count; i++) {
      int index = consumers.size();
      Instance instance = fleet.start();
      Function<String, Callable<?>> handler =
          item ->
              () -> {
                attempts.add(index);
                if (broken.contains(index)) {
                  throw new IOException("No space left on device");
                }
                waits.putIfAbsent(item, fleet.millis() - dueMillis.getOrDefault(item, 0L));
                workers.add(index);
                Fleet.sleep(instance.client(), workMillis);
                return item;
              };
      consumers.add(
          new Consumer(
              instance, Consumers.start(instance.client(), isOfTimers, lanes, codec, handler)));
      fleet.advance(50);
    }
  }

  void add(int count) {
    add(count, Codec.UTF8);
  }

  /** Adds a process that has this many consumers of the queue in one session. */
  void addProcess(int count) {
    Instance instance = fleet.start();
    Coordinator coordinator = Coordinator.of(instance.client());
    for (int i = 0; i < count; i++) {
      var _ =
          coordinator
              .queue(NAME, Codec.UTF8)
              .onItem(
                  lanes,
                  item -> waits.put(item, fleet.millis() - dueMillis.getOrDefault(item, 0L)));
      fleet.advance(50);
    }
    consumers.add(new Consumer(instance, coordinator));
  }

  /** Adds keys to the line whose sessions go on, as those of processes with a deadlock. */
  void addHung(int count) {
    for (int i = 0; i < count; i++) {
      Client client = fleet.start().client();
      Session session = world.await(Session.open(client, Duration.ofSeconds(10)));
      Bytes key = keys.takersInLine().concat(Bytes.of(session.leaseId().hex() + "-1"));
      world.await(
          client.kv().put(key, Bytes.EMPTY, PutOptions.DEFAULT.withLease(session.leaseId())));
    }
  }

  /** The keys in the line, in its order. */
  List<Bytes> line() {
    KeyRange line = KeyRange.prefix(keys.takersInLine());
    return world.await(fleet.user.client().kv().get(line)).kvs().stream()
        .sorted(Comparator.comparingLong(KeyValue::createRevision))
        .map(KeyValue::key)
        .toList();
  }

  void put(long delayMillis) throws InterruptedException {
    String item = "item " + dueMillis.size();
    dueMillis.put(item, fleet.millis() + delayMillis);
    if (isOfTimers) {
      Schedule due = Schedule.at(fleet.now().plusMillis(delayMillis));
      fleet.user.timers(NAME, Codec.UTF8).set(item, due, item);
    } else {
      ItemOptions options = ItemOptions.DEFAULT.withDelay(Duration.ofMillis(delayMillis));
      fleet.user.queue(NAME, Codec.UTF8).put(item, options);
    }
  }

  void putOneByOne(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      fleet.setClocks();
      put(0);
      awaitAll();
      fleet.advance(30);
    }
  }

  /** Puts the next item whenever one has reached its handler, so that this many are on the way. */
  void putInFlow(int count, int window) {
    CoordinatedQueue<String> queue = fleet.user.queue(NAME, Codec.UTF8);
    for (int i = 0; i < count; i++) {
      world.await("room for an item", () -> dueMillis.size() - waits.size() < window);
      String item = "item " + dueMillis.size();
      dueMillis.put(item, fleet.millis());
      var _ = queue.async().put(item);
    }
    awaitAll();
  }

  /** The items become due at one instant, and this returns at that instant. */
  void putBurst(int count) throws InterruptedException {
    long due = fleet.millis() + 30L * count;
    for (int i = 0; i < count; i++) {
      put(due - fleet.millis());
    }
    fleet.advance(due - fleet.millis() - 300);
    fleet.setClocks();
    fleet.advance(300);
  }

  void awaitAll() {
    world.await("all items are handled", () -> waits.size() == dueMillis.size());
  }

  long longestWait() {
    return Collections.max(waits.values());
  }

  long medianWait() {
    return waits.values().stream().sorted().toList().get(waits.size() / 2);
  }

  void end(int index, String fault) throws Exception {
    Consumer consumer = consumers.get(index);
    switch (fault) {
      case "die" -> consumer.instance().process().kill();
      case "pause" -> consumer.instance().process().pause(Duration.ofSeconds(4));
      default -> consumer.coordinator().close();
    }
  }
}
