package io.cornerstone.recipes.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Copies in memory whose clients share a slow link. */
class ReconnectionStormSimulationTest {
  private static final Duration SETTLED = Duration.ofSeconds(60);
  private static final int CLIENTS = 4;
  private static final int KEYS = 400;
  private static final int VALUE_BYTES = 5_000;
  private static final long COPY_BYTES = KEYS * VALUE_BYTES;

  /** Each client has the share that it would have among forty clients on 100 Mbit/s. */
  private static final long BYTES_PER_SECOND = CLIENTS * 312_500;

  enum Kind {
    CACHE,
    RECIPE;

    /** Completes when the copy is loaded. The copy stays open. */
    CompletableFuture<?> open(Client client) {
      if (this == CACHE) {
        return Cache.open(client, "copy/", Codec.BYTES).ready();
      }
      CompletableFuture<Void> loaded = new CompletableFuture<>();
      var _ =
          RangeFollower.await(
              client,
              KeyRange.prefix("copy/"),
              keys -> {
                loaded.complete(null);
                return false;
              });
      return loaded;
    }
  }

  private static final class Scene {
    final World world;
    final SimulatedCluster cluster;
    final SharedLink link;
    int clients;

    Scene(World world) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.link = new SharedLink(world);
    }

    void fill(String prefix, int keys, int valueBytes) {
      Bytes value = Bytes.of(new byte[valueBytes]);
      var entries =
          IntStream.range(0, keys).mapToObj(i -> Map.entry(Bytes.of(prefix + i), value)).toList();
      try (Client admin = cluster.newClient()) {
        world.await(admin.kv().putAll(entries));
      }
    }

    Client client() {
      return link.through(world.process("app-" + clients++).connect(cluster));
    }

    void openOneByOne(Kind kind) {
      for (int i = 0; i < CLIENTS; i++) {
        world.await(kind.open(client()));
      }
    }

    void reconnect() {
      world.advance(Duration.ofSeconds(1));
      link.resetCounts();
      world.breakConnections(cluster.members().get(0));
      world.advance(SETTLED);
    }

    void assertEachCopyWasReadOnceWithRoomForRenewals() {
      assertThat(link.bytes).isEqualTo(CLIENTS * COPY_BYTES);
      assertThat(link.backlogMax).isBetween(1L, 2 * BYTES_PER_SECOND);
    }
  }

  private static void run(Consumer<Scene> script) {
    Simulation.run(1, world -> script.accept(new Scene(world)));
  }

  /** The empty values come first, and say nothing about the sizes of the others. */
  @ParameterizedTest
  @CsvSource({"CACHE,0", "CACHE,300", "RECIPE,0", "RECIPE,300"})
  void comparisonsLeaveRoomForRenewals(Kind kind, int emptyValues) {
    run(scene -> {
      scene.fill("copy/a", emptyValues, 0);
      scene.fill("copy/b", KEYS, VALUE_BYTES);
      scene.openOneByOne(kind);
      scene.link.bytesPerSecond = BYTES_PER_SECOND;

      scene.reconnect();

      scene.assertEachCopyWasReadOnceWithRoomForRenewals();
    });
  }

  @ParameterizedTest
  @EnumSource
  void firstLoadsLeaveRoomForRenewals(Kind kind) {
    run(scene -> {
      scene.fill("copy/", KEYS, VALUE_BYTES);
      scene.link.bytesPerSecond = BYTES_PER_SECOND;
      List<CompletableFuture<?>> loads = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        loads.add(kind.open(scene.client()));
      }

      scene.world.advance(SETTLED);

      assertThat(loads).allSatisfy(load -> assertThat(load).isCompleted());
      scene.assertEachCopyWasReadOnceWithRoomForRenewals();
    });
  }

  @ParameterizedTest
  @EnumSource
  void aPageThatTimesOutIsHalved(Kind kind) {
    run(scene -> {
      scene.fill("copy/", 40, VALUE_BYTES);
      scene.link.bytesPerSecond = 10_000;

      scene.world.await(kind.open(scene.client()));

      assertThat(scene.link.bytes).isBetween(40L * VALUE_BYTES, 120L * VALUE_BYTES);
    });
  }

  /** No page can be smaller, and none can arrive in time. */
  @ParameterizedTest
  @EnumSource
  void aValueThatAlwaysTimesOutIsRequestedRarely(Kind kind) {
    run(scene -> {
      scene.fill("copy/", 1, 60_000);
      scene.world.await(kind.open(scene.client()));
      scene.link.bytesPerSecond = 10_000;
      scene.reconnect();
      scene.world.advance(SETTLED);
      scene.link.resetCounts();

      scene.world.advance(SETTLED.multipliedBy(5));

      assertThat(scene.link.bytes / 60_000).isBetween(7L, 11L);
    });
  }

  @ParameterizedTest
  @EnumSource
  void timeoutsDuringAnOutageLeadToNoLongPause(Kind kind) {
    run(scene -> {
      scene.fill("copy/", 1, VALUE_BYTES);
      scene.link.latency = Duration.ofHours(1);
      CompletableFuture<?> load = kind.open(scene.client());
      scene.world.await("a long outage", () -> scene.link.timeouts == 20);
      scene.link.latency = Duration.ZERO;

      scene.world.advance(Duration.ofSeconds(2));

      assertThat(load).isCompleted();
    });
  }

  @Test
  void aCacheKeepsNoPageOfAHistoryThatWasLostDuringItsLoad() {
    run(scene -> {
      scene.fill("copy/", 100, 1);
      Cache<Bytes> cache = Cache.open(scene.client(), "copy/", Codec.BYTES);
      scene.world.await("the second page", () -> scene.link.gets == 2);
      scene.link.latency = Duration.ofHours(1);
      scene.world.await("its timeout", () -> scene.link.timeouts == 2);
      scene.world.advance(Duration.ofMillis(500));

      scene.cluster.wipeAll();
      scene.cluster.awaitReady();
      scene.fill("copy/", 100, 2);
      scene.link.latency = Duration.ZERO;
      scene.world.advance(SETTLED);

      assertThat(cache.snapshot().entries().values())
          .hasSize(100)
          .allMatch(entry -> entry.value().size() == 2);
    });
  }

  @Test
  void aRecipeKeepsNoPageOfAHistoryThatWasLostDuringItsLoad() {
    run(scene -> {
      scene.fill("copy/", 100, 1);
      CompletableFuture<Void> current =
          RangeFollower.await(
              scene.client(),
              KeyRange.prefix("copy/"),
              keys -> keys.values().stream().filter(kv -> kv.value().size() == 2).count() == 100);
      scene.world.await("the second page", () -> scene.link.gets == 2);
      scene.link.latency = Duration.ofHours(1);
      scene.world.await("its timeout", () -> scene.link.timeouts == 2);
      scene.world.advance(Duration.ofMillis(500));

      scene.cluster.wipeAll();
      scene.cluster.awaitReady();
      scene.fill("copy/", 100, 2);
      scene.link.latency = Duration.ZERO;
      scene.world.advance(SETTLED);

      assertThat(current).isCompleted();
    });
  }

  @ParameterizedTest
  @EnumSource
  void aLoadBeginsAgainIfItsRevisionIsCompacted(Kind kind) {
    run(scene -> {
      scene.fill("copy/", 100, 1);
      scene.link.latency = Duration.ofSeconds(2);
      CompletableFuture<?> load = kind.open(scene.client());
      scene.world.await("the first page", () -> scene.link.bytes > 0);
      Client admin = scene.cluster.newClient();

      long revision = scene.world.await(admin.kv().put("other", "")).revision();
      scene.world.await(admin.kv().compact(revision));

      scene.world.await(load);
      assertThat(scene.link.bytes).as("the first page twice").isEqualTo(32 + 100);
    });
  }

  /** No revision outlasts a round trip, so only a load of one page can end. */
  @ParameterizedTest
  @CsvSource({"CACHE,100,2", "CACHE,1000,3", "RECIPE,100,2", "RECIPE,1000,3"})
  void aRangeThatFitsIntoAPageIsLoadedUnderConstantCompaction(Kind kind, int keys, int attempts) {
    run(scene -> {
      scene.fill("copy/", keys, 100);
      scene.link.latency = Duration.ofMillis(400);
      Client admin = scene.cluster.newClient();
      CompletableFuture<?> load = kind.open(scene.client());

      for (int i = 0; i < 200 && !load.isDone(); i++) {
        long revision = scene.world.await(admin.kv().put("other", "")).revision();
        scene.world.await(admin.kv().compact(revision));
        scene.world.advance(Duration.ofMillis(50));
      }

      assertThat(load).isCompleted();
      assertThat(scene.link.gets).isBetween(2 * attempts - 1, 4 * attempts);
    });
  }

  @Test
  void aClientComparesOnePageAtATime() {
    run(scene -> {
      scene.fill("copy/", 10, VALUE_BYTES);
      Client client = scene.client();
      for (int i = 0; i < 10; i++) {
        scene.world.await(Kind.values()[i % 2].open(client));
      }
      scene.link.latency = Duration.ofMillis(100);

      scene.reconnect();

      assertThat(scene.link.gets).isEqualTo(10);
      assertThat(scene.link.openMax).isEqualTo(1);
    });
  }

  @ParameterizedTest
  @CsvSource({
    "32, 100, 0, 1",
    "288, 100, 0, 2",
    "1000, 100, 0, 3",
    "10000, 100, 0, 12",
    "1000, 5000, 0, 7",
    "1000, 5000, 1500, 9"
  })
  void aFirstLoadNeedsFewRoundTrips(int keys, int valueBytes, int latencyMillis, int gets) {
    run(scene -> {
      scene.fill("copy/", keys, valueBytes);
      scene.link.latency = Duration.ofMillis(latencyMillis);

      scene.world.await(Kind.CACHE.open(scene.client()));

      assertThat(scene.link.gets).isEqualTo(gets);
    });
  }
}
