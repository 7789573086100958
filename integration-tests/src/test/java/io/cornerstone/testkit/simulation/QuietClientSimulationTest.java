package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.RoutedClient.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a quiet client sends, and how its watchers keep up with compaction. */
class QuietClientSimulationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @ParameterizedTest
  @ValueSource(ints = {1, 350})
  void aMinuteAtRestCostsTwelveProbesAndNothingWithoutWatchers(int count) {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = ofOneMember(world);
          List<Watcher> watchers =
              IntStream.range(0, count).mapToObj(i -> watch(world, routed, "key" + i)).toList();
          routed.resetCounts();
          world.advance(MINUTE);
          assertThat(routed.requests)
              .hasOnlyElementsOfType(RangeRequest.class)
              .hasSizeBetween(11, 12);
          assertThat(routed.handshakes).isZero();

          watchers.forEach(Watcher::close);
          world.advance(Duration.ofSeconds(1));
          routed.resetCounts();
          world.advance(MINUTE);
          assertThat(routed.requests).isEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"LIST", "ROUND_ROBIN"})
  void aMinuteWithoutAMajorityCostsFewHandshakes(Route route) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          RoutedClient routed = new RoutedClient(world, route, cluster.awaitFollower());
          world.await(Coordinator.of(routed.client).lock("held").async().acquire());
          Cache<String> cache = world.await(Cache.open(routed.client, "key", Codec.UTF8).ready());
          routed.resetCounts();
          cluster.members().forEach(member -> RoutedClient.cutOff(world, member));
          world.advance(MINUTE);
          System.out.printf(
              "measured: %s has %d handshakes and %d requests%n",
              route, routed.handshakes, routed.requests.size());
          assertThat(routed.handshakes).isLessThanOrEqualTo(10);
          assertThat(routed.requests).hasSizeLessThan(300);

          world.heal();
          world.advance(Duration.ofSeconds(5));
          world.await(cluster.newClient().kv().put("key", "new"));
          world.advance(Duration.ofSeconds(5));
          assertThat(cache.get("key")).isPresent();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"busy", "also quiet"})
  void aQuietWatcherOutlivesTheHistory(String neighbour) {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = ofOneMember(world);
          List<Long> seen = new ArrayList<>();
          world.await(
              routed
                  .client
                  .watch()
                  .key("quiet")
                  .listen(event -> seen.add(event.modRevision()))
                  .created());
          watch(world, routed, neighbour);
          writeAndCompact(world, routed.client);
          world.breakConnections(world.members().get(0));
          world.advance(Duration.ofSeconds(2));
          long revision = world.await(routed.client.kv().put("quiet", "new")).revision();
          world.advance(Duration.ofSeconds(1));
          assertThat(seen).containsExactly(revision);
        });
  }

  @Test
  void anOldServerIsAskedOnlyForPeriodicNotifications() {
    assertNoProgressRequest(message ->
        message instanceof StatusResponse status
            ? status.toBuilder().setVersion("3.5.12").build()
            : message);
  }

  @Test
  void aProxyThatChoosesTheIdsIsAskedOnlyForPeriodicNotifications() {
    assertNoProgressRequest(message ->
        message instanceof WatchRequest request && request.hasCreateRequest()
            ? request.toBuilder()
                .setCreateRequest(request.getCreateRequest().toBuilder().clearWatchId())
                .build()
            : message);
  }

  private static void assertNoProgressRequest(UnaryOperator<Object> server) {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = ofOneMember(world);
          routed.rewrite = server;
          Watcher watcher = watch(world, routed, "quiet");
          writeAndCompact(world, routed.client);
          assertThat(routed.requests).doesNotContain(WatchWire.progress());
          world.advance(Duration.ofMinutes(12));
          assertThat(watcher.nextRevision()).isGreaterThan(30);
        });
  }

  @Test
  void unansweredProgressRequestsCostNoStream() {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = ofOneMember(world);
          watch(world, routed, "quiet");
          // A server does not answer while a watcher starts in the future.
          world.await(routed.client.watch().key("later").from(1000).listen(event -> {}).created());
          writeAndCompact(world, routed.client);
          assertThat(routed.requests).contains(WatchWire.progress());
          assertThat(world.await(routed.client.diagnose()).watches().opened()).isOne();
        });
  }

  /** Writes for 30 s, and keeps the history of 10 s. */
  private static void writeAndCompact(World world, Client client) {
    for (int i = 0; i < 30; i++) {
      long revision = world.await(client.kv().put("busy", "value")).revision();
      if (i >= 10) {
        world.await(client.kv().compact(revision - 10));
      }
      world.advance(Duration.ofSeconds(1));
    }
  }

  private static RoutedClient ofOneMember(World world) {
    return new RoutedClient(world, Route.LIST, world.cluster(1).awaitLeader());
  }

  private static Watcher watch(World world, RoutedClient routed, String key) {
    Watcher watcher = routed.client.watch().key(key).listen(event -> {});
    world.await(watcher.created());
    return watcher;
  }
}
