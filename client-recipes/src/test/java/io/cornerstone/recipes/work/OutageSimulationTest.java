package io.cornerstone.recipes.work;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Handlers whose process survives the loss of its session. */
class OutageSimulationTest {
  /** The leases outlast this outage, until their instances revoke them. */
  private static void restart(World world, SimulatedCluster cluster) {
    cluster.members().get(0).kill();
    world.advance(ofSeconds(15));
    cluster.members().get(0).restart();
    world.advance(ofSeconds(15));
  }

  private static void outage(World world, SimulatedCluster cluster, List<Instance> instances) {
    instances.forEach(one -> world.cut(one.process(), cluster.members().get(0)));
    world.advance(ofSeconds(15));
    world.heal();
    world.advance(ofSeconds(15));
  }

  /**
   * Returns the starts and ends on an instance whose first run takes two minutes, after an outage.
   */
  private static List<String> outlastSession(World world, HandlerKind kind, QueueOptions options)
      throws InterruptedException {
    SimulatedCluster cluster = world.cluster(1);
    Instance only = Instance.start(world, cluster, "a");
    List<String> events = new ArrayList<>();
    kind.handle(
        only.coordinator(),
        "work",
        options,
        2,
        item -> {
          events.add(item);
          if (events.size() == 1) {
            only.sleepUninterruptibly(ofMinutes(2));
            events.add("ended");
          }
        });
    kind.add(only.coordinator(), "work", "query");
    world.advance(ofSeconds(2));
    outage(world, cluster, List.of(only));
    kind.add(only.coordinator(), "work", "other");
    world.advance(ofMinutes(2));
    return events;
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void anInstanceDoesNotStartWhatItStillRuns(HandlerKind kind) {
    Simulation.run(
        2,
        world ->
            assertThat(outlastSession(world, kind, QueueOptions.DEFAULT))
                .containsExactly("query", "other", "ended", "query"));
  }

  @Test
  void aVisibilityTimeoutGivesSuchARunUp() {
    QueueOptions options = QueueOptions.DEFAULT.withVisibilityTimeout(ofMinutes(1));
    Simulation.run(
        1,
        world ->
            assertThat(outlastSession(world, HandlerKind.QUEUE, options))
                .containsExactly("query", "other", "query", "ended"));
  }

  /** Other releases read this count. A leading zero would tell them that a process has died. */
  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void aLateReportStoresThePlainCountOfDeliveries(HandlerKind kind) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Instance only = Instance.start(world, cluster, "a");
          Client reader = cluster.newClient();
          kind.handle(
              only.coordinator(),
              "work",
              QueueOptions.DEFAULT,
              1,
              item -> only.sleep(ofMinutes(5)));
          kind.add(only.coordinator(), "work", "query");
          world.advance(ofSeconds(2));
          assertThat(storedCounts(world, reader)).containsExactly("01");

          outage(world, cluster, List.of(only));

          KeyValue claimed = readyKeys(world, reader).get(0);
          GetOptions before = GetOptions.DEFAULT.withRevision(claimed.modRevision() - 1);
          assertThat(world.await(reader.kv().get(KeyRange.single(claimed.key()), before)).kvs())
              .extracting(kv -> kv.value().utf8())
              .containsExactly("1");
          assertThat(storedCounts(world, reader)).containsExactly("02");
        });
  }

  private static List<KeyValue> readyKeys(World world, Client client) {
    return world.await(client.kv().get(KeyRange.prefix("work"))).kvs().stream()
        .filter(kv -> kv.key().utf8().contains("/ready/"))
        .toList();
  }

  private static List<String> storedCounts(World world, Client client) {
    return readyKeys(world, client).stream().map(kv -> kv.value().utf8()).toList();
  }

  @ParameterizedTest
  @CsvSource({"QUEUE,1,false", "TIMERS,1,true", "QUEUE,3,true", "TIMERS,3,false"})
  void outagesCostNoConcurrency(HandlerKind kind, int count, boolean isRestart) {
    int items = 12;
    Simulation.run(
        2,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          List<Instance> instances = new ArrayList<>();
          List<String> starts = new ArrayList<>();
          for (int i = 0; i < count; i++) {
            Instance one = Instance.start(world, cluster, "shop-" + i);
            instances.add(one);
            kind.handle(
                one.coordinator(),
                "work",
                QueueOptions.DEFAULT,
                items / count,
                item -> {
                  starts.add(item);
                  one.sleep(ofMinutes(5));
                });
          }
          for (int i = 0; i < items; i++) {
            kind.add(instances.get(0).coordinator(), "work", "item " + i);
          }
          world.advance(ofSeconds(2));
          try (CapturedLog log = new CapturedLog()) {
            for (int i = 0; i < 2; i++) {
              if (isRestart) {
                restart(world, cluster);
              } else {
                outage(world, cluster, instances);
              }
            }
            assertThat(starts).hasSize(3 * items);
            // An instance that is back sooner can take one item before its report. That delays
            // none.
            assertThat(log.lines("is suspected")).hasSizeLessThanOrEqualTo(count == 1 ? 0 : count);
          }
        });
  }
}
