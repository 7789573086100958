package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.queue.DeadLetters;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Producers race for a few deduplication keys during faults, while a worker makes dead letters and
 * an operator replays and deletes them.
 */
class DeduplicationSimulationTest {
  private static final int KEYS = 4;
  private static final Duration TTL = Duration.ofSeconds(5);

  @ParameterizedTest
  @ValueSource(ints = {0, KEYS - 1})
  void aKeyHasOneItemAndNoLetterSwallowsAPut(int capacity) {
    QueueOptions options =
        capacity == 0 ? QueueOptions.DEFAULT : QueueOptions.DEFAULT.withCapacity(capacity);
    Simulation.run(Boolean.getBoolean("cornerstone.long") ? 30 : 2, world -> run(world, options));
  }

  private static void run(World world, QueueOptions options) {
    SimulatedCluster cluster = world.cluster(3);
    List<String> handled = new ArrayList<>();
    world.process("worker", process -> work(open(process.connect(cluster), options), handled));
    Client client = cluster.newClient();
    WorkQueue<String> queue = open(client, options);
    List<WorkQueue<String>> producers = List.of(queue, open(cluster.newClient(), options));
    long first = world.await(client.kv().put("begin", "")).revision();

    world.randomFaults();
    for (int i = 0; i < 60; i++) {
      for (WorkQueue<String> producer : producers) {
        Duration delay = Duration.ofMillis(world.random().nextInt(-600, 300));
        var _ = producer.put("bad", keyed(world.random().nextInt(KEYS)).withDelay(delay));
      }
      disturb(world, queue.deadLetters());
      world.advance(Duration.ofMillis(world.random().nextInt(600)));
    }
    world.heal();
    world.advance(Duration.ofSeconds(60));

    // Each key is free or has a dead letter, so each of these puts adds its item.
    List<String> corrected = new ArrayList<>();
    for (int key = 0; key < KEYS; key++) {
      corrected.add("good " + key);
      world.await(queue.put("good " + key, keyed(key)));
    }
    world.advance(Duration.ofSeconds(30));
    assertThat(handled).containsAll(corrected);
    long last = world.await(client.kv().put("end", "")).revision();
    for (long revision = first; revision <= last; revision++) {
      checkKeys(read(world, client, revision));
    }
    assertThat(read(world, client, last).keySet())
        .noneMatch(key -> key.matches("(body|dead|ready|later|unique|last-error)/.*"));
  }

  private static void disturb(World world, DeadLetters<String> letters) {
    int dice = world.random().nextInt(5);
    if (dice == 0) {
      var _ = letters.replayFirst(KEYS);
    } else if (dice == 1) {
      var _ = letters.first(1).thenAccept(found -> found.forEach(letters::delete));
    }
  }

  /**
   * The items and the keys under {@code unique} match one to one, and no part of an item is left.
   */
  private static void checkKeys(Map<String, String> keys) {
    List<String> bodies = namesIn(keys, "body/");
    assertThat(namesIn(keys, "unique/"))
        .map(hash -> keys.get("unique/" + hash))
        .containsExactlyInAnyOrderElementsOf(bodies);
    assertThat(bodies).map(ItemIds::hashOf).doesNotHaveDuplicates();
    assertThat(namesIn(keys, "(ready|later|dead)/")).containsExactlyInAnyOrderElementsOf(bodies);
    assertThat(namesIn(keys, "last-error/")).allMatch(bodies::contains);
  }

  private static List<String> namesIn(Map<String, String> keys, String folder) {
    return keys.keySet().stream()
        .filter(key -> key.matches(folder + ".*"))
        .map(key -> key.substring(key.lastIndexOf('/') + 1))
        .toList();
  }

  private static Map<String, String> read(World world, Client client, long revision) {
    GetOptions then = GetOptions.DEFAULT.withRevision(revision);
    Map<String, String> keys = new TreeMap<>();
    for (KeyValue kv : world.await(client.kv().get(KeyRange.prefix("jobs/"), then)).kvs()) {
      keys.put(kv.key().utf8().substring("jobs/".length()), kv.value().utf8());
    }
    return keys;
  }

  private static ItemOptions keyed(int key) {
    return ItemOptions.DEFAULT.withDeduplicationKey("key " + key);
  }

  private static WorkQueue<String> open(Client client, QueueOptions options) {
    return new WorkQueue<>(SessionKeeper.start(client, TTL), "jobs", Codec.UTF8, options);
  }

  private static void work(WorkQueue<String> queue, List<String> handled) {
    var _ =
        Worker.start(
            queue,
            2,
            Runnable::run,
            item -> {
              if (item.payload().equals("bad")) {
                throw new PermanentFailureException("wrong address");
              }
              handled.add(item.payload());
              return List.of();
            });
  }
}
