package io.cornerstone.recipes.restore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheEntry;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.grpc.ServiceNameResolverProvider;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Copies in memory after a reconnection, when no header shows that the history is another one. */
class ReconnectedCopySimulationTest {
  private static final Duration SETTLED = Duration.ofSeconds(30);
  private static final LeaseId LEASE = new LeaseId(0xa);

  /** It is a setting, an instance, a member and a candidate. */
  private static final String KEY = "copy/a";

  private static final String OLD = address(1);
  private static final String NEW = address(2);

  /** Each kind returns the values that its copy shows. */
  enum Kind {
    CACHE(client -> {
      Cache<String> cache = Cache.open(client, "copy/", Codec.UTF8);
      return () -> cache.snapshot().entries().values().stream().map(CacheEntry::value).toList();
    }),
    SERVICE(client -> new Service<>(client, "copy", Codec.UTF8).discover()::instances),
    CONFIGURATION(client -> {
      LiveConfig<String> config = LiveConfig.openWithDefault(client, KEY, Codec.UTF8, "");
      return () -> config.get().isEmpty() ? List.of() : List.of(config.get());
    }),
    GROUP(client -> {
      var shown = new AtomicReference<List<String>>(List.of());
      var _ =
          new Group(client, "copy")
              .follow(all -> shown.set(all.stream().map(one -> one.value().utf8()).toList()));
      return shown::get;
    }),
    LEADER(client -> {
      var shown = new AtomicReference<List<String>>(List.of());
      var _ =
          new Election(client, "copy")
              .observe(
                  leader -> shown.set(leader.stream().map(one -> one.value().utf8()).toList()));
      return shown::get;
    }),
    NAME_RESOLVER(ReconnectedCopySimulationTest::resolve);

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    final Function<Client, Supplier<List<String>>> open;

    Kind(Function<Client, Supplier<List<String>>> open) {
      this.open = open;
    }
  }

  private static final class Scene {
    final World world;
    final SimulatedCluster cluster;
    final SimulatedProcess process;
    final TappedClient app;
    Client admin;

    Scene(World world) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.process = world.process("app");
      this.app = new TappedClient(process.connect(cluster)).countingKeys();
      this.admin = cluster.newClient();
      grant();
    }

    void grant() {
      world.await(admin.leases().grant(LEASE, Duration.ofHours(1)));
    }

    void put(String value) {
      world.await(
          admin.kv().put(Bytes.of(KEY), Bytes.of(value), PutOptions.DEFAULT.withLease(LEASE)));
    }

    void writeElsewhere(int times) {
      for (int i = 0; i < times; i++) {
        world.await(admin.kv().put("elsewhere", "x"));
      }
    }

    void fill(int keys) {
      for (int first = 0; first < keys; first += 100) {
        Op[] puts =
            IntStream.range(first, first + 100)
                .mapToObj(i -> Op.put("copy/" + i, OLD))
                .toArray(Op[]::new);
        world.await(admin.txn().then(puts).commit());
      }
    }

    Supplier<List<String>> open(Kind kind) {
      Supplier<List<String>> shown = kind.open.apply(app.client());
      world.advance(SETTLED);
      return shown;
    }

    /** The application reconnects only after the new history has passed the old revision. */
    void replaceHistory(Runnable disaster, Runnable writes) {
      world.isolate(process);
      disaster.run();
      cluster.awaitReady();
      admin = cluster.newClient();
      writes.run();
      writeElsewhere(30);
      world.heal();
      world.advance(SETTLED);
    }

    void reconnect() {
      world.breakConnections(cluster.members().get(0));
      world.advance(SETTLED);
    }

    void resetCounts() {
      app.calls.clear();
      app.keysReceived.set(0);
    }

    int reads() {
      return Collections.frequency(app.calls, "get");
    }
  }

  private static void run(Consumer<Scene> script) {
    Simulation.run(1, world -> script.accept(new Scene(world)));
  }

  @ParameterizedTest
  @EnumSource
  void dropsAKeyThatTheNewHistoryLacks(Kind kind) {
    run(scene -> {
      scene.put(OLD);
      var shown = scene.open(kind);
      assertThat(shown.get()).containsExactly(OLD);

      scene.replaceHistory(scene.cluster::wipeAll, () -> {});

      assertThat(shown.get()).isEmpty();
      scene.grant();
      scene.put(NEW);
      scene.world.await("a later change", () -> shown.get().equals(List.of(NEW)));
    });
  }

  @ParameterizedTest
  @EnumSource
  void findsAnotherValueWithTheSameRevisions(Kind kind) {
    run(scene -> {
      scene.put(OLD);
      var shown = scene.open(kind);

      scene.replaceHistory(
          scene.cluster::wipeAll,
          () -> {
            scene.grant();
            scene.put(NEW);
          });

      assertThat(shown.get()).containsExactly(NEW);
    });
  }

  @Test
  void aCacheTellsValuesApartThatEndWithTheirOwnChecksum() {
    run(scene -> {
      scene.world.await(scene.admin.kv().put(Bytes.of(KEY), withChecksum(OLD)));
      try (Cache<Bytes> cache = Cache.open(scene.app.client(), "copy/", Codec.BYTES)) {
        scene.world.advance(SETTLED);

        scene.replaceHistory(
            scene.cluster::wipeAll,
            () -> scene.world.await(scene.admin.kv().put(Bytes.of(KEY), withChecksum(NEW))));

        assertThat(cache.snapshot().entries().values())
            .extracting(CacheEntry::value)
            .containsExactly(withChecksum(NEW));
      }
    });
  }

  private static Bytes withChecksum(String text) {
    Bytes value = Bytes.of(text);
    CRC32C sum = new CRC32C();
    sum.update(value.toByteArray());
    ByteBuffer end = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    return value.concat(Bytes.of(end.putInt((int) sum.getValue()).array()));
  }

  /** Both histories agree up to the last event, but the watcher resumes at a later revision. */
  @ParameterizedTest
  @EnumSource
  void findsAChangeAmongTheRevisionsThatAQuietWatcherHasPassed(Kind kind) {
    run(scene -> {
      scene.put(OLD);
      var shown = scene.open(kind);
      SimulatedBackup backup = scene.cluster.backup();
      scene.writeElsewhere(5);
      scene.world.advance(SETTLED);

      scene.replaceHistory(() -> scene.cluster.restore(backup), () -> scene.put(NEW));

      assertThat(shown.get()).containsExactly(NEW);
    });
  }

  @Test
  void aWaiterPassesABarrierThatTheNewHistoryLacks() {
    run(scene -> {
      scene.world.await(new Barrier(scene.admin, "gate").raise());
      var lowered = new Barrier(scene.app.client(), "gate").await();
      scene.world.advance(SETTLED);
      scene.reconnect();
      assertThat(lowered).isNotDone();

      scene.replaceHistory(scene.cluster::wipeAll, () -> {});

      assertThat(lowered).isCompleted();
    });
  }

  @ParameterizedTest
  @CsvSource({"CACHE,300,1", "CACHE,3000,3", "GROUP,300,1", "GROUP,3000,3"})
  void aReconnectionReadsEachKeyOnceInPages(Kind kind, int keys, int pages) {
    run(scene -> {
      scene.fill(keys);
      var _ = scene.open(kind);
      scene.resetCounts();

      scene.reconnect();

      assertThat(scene.reads()).isEqualTo(pages);
      assertThat(scene.app.keysReceived).hasValue(keys);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"CACHE", "SERVICE"})
  void findsASingleDifferenceOnTheLastPage(Kind kind) {
    run(scene -> {
      scene.fill(1_100);
      scene.put(OLD);
      var shown = scene.open(kind);

      scene.replaceHistory(
          scene.cluster::wipeAll,
          () -> {
            scene.grant();
            scene.fill(1_100);
            scene.put(NEW);
          });

      assertThat(shown.get()).hasSize(1_101).containsOnlyOnce(NEW);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"CACHE", "GROUP"})
  void oneComparisonRunsAtATimeAndHoldsNoEventBack(Kind kind) {
    run(scene -> {
      scene.put(OLD);
      var shown = scene.open(kind);
      scene.resetCounts();
      CompletableFuture<Void> answer = scene.app.holdNextAnswer("get");

      for (int i = 0; i < 3; i++) {
        scene.reconnect();
      }
      scene.put(NEW);
      scene.world.await("the event", () -> shown.get().equals(List.of(NEW)));
      assertThat(scene.reads()).isEqualTo(1);

      answer.complete(null);
      scene.world.advance(SETTLED);
      assertThat(scene.reads()).as("one more for all later reconnections").isEqualTo(2);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"CACHE", "GROUP"})
  void aFailedComparisonIsRepeated(Kind kind) {
    run(scene -> {
      scene.put(OLD);
      var shown = scene.open(kind);
      scene.app.failNext("get", new EtcdException(StatusCode.UNAVAILABLE, null, "no leader"));

      scene.replaceHistory(scene.cluster::wipeAll, () -> {});

      assertThat(shown.get()).isEmpty();
    });
  }

  /** A waiter that compares revisions must not forget them because of a mere compaction. */
  @Test
  void aCompactedRevisionIsReadAgainButIsNoOtherHistory() {
    run(scene -> {
      List<String> calls = new ArrayList<>();
      var _ =
          RangeFollower.await(
              scene.app.client(),
              KeyRange.prefix("copy/"),
              keys -> !calls.add("keys"),
              () -> calls.add("other history"));
      scene.world.advance(SETTLED);
      CompletableFuture<Void> comparison = scene.app.holdNext("get");
      scene.reconnect();
      scene.writeElsewhere(3);
      long revision = scene.world.await(scene.admin.kv().get(KEY)).revision();
      scene.world.await(scene.admin.kv().compact(revision));

      comparison.complete(null);
      scene.world.advance(SETTLED);
      assertThat(calls).containsExactly("keys", "keys");

      scene.replaceHistory(
          scene.cluster::wipeAll,
          () -> {
            scene.grant();
            scene.put(NEW);
          });
      assertThat(calls).containsExactly("keys", "keys", "other history", "keys");
    });
  }

  private static String address(int port) {
    return "{\"Addr\":\"127.0.0.1:" + port + "\"}";
  }

  private static Supplier<List<String>> resolve(Client client) {
    NameResolver.Args channel =
        NameResolver.Args.newBuilder()
            .setDefaultPort(80)
            .setProxyDetector(target -> null)
            .setServiceConfigParser(
                new NameResolver.ServiceConfigParser() {
                  @Override
                  public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> config) {
                    return NameResolver.ConfigOrError.fromConfig(config);
                  }
                })
            .setSynchronizationContext(new SynchronizationContext((thread, failure) -> {}))
            .build();
    var shown = new AtomicReference<List<String>>(List.of());
    requireNonNull(
            new ServiceNameResolverProvider(client)
                .newNameResolver(URI.create("etcd:///copy"), channel))
        .start(
            new NameResolver.Listener2() {
              @Override
              @SuppressWarnings("deprecation") // The successor is missing in gRPC 1.63.
              public void onResult(NameResolver.ResolutionResult result) {
                shown.set(
                    result.getAddresses().stream()
                        .map(group -> (InetSocketAddress) group.getAddresses().get(0))
                        .map(socket -> address(socket.getPort()))
                        .toList());
              }

              @Override
              public void onError(Status failure) {
                shown.set(List.of());
              }
            });
    return shown::get;
  }
}
