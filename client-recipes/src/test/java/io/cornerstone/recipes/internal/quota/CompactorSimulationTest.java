package io.cornerstone.recipes.internal.quota;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A coordinator with a history retention keeps that span, and compacts the rest. */
class CompactorSimulationTest {
  private static final Duration SPAN = Duration.ofSeconds(20);
  private static final Duration ROUND = SPAN.dividedBy(10);
  private static final String KEY = "cornerstone/compaction/PT20S";
  private static final CoordinatorOptions OPTIONS =
      CoordinatorOptions.DEFAULT.withHistoryRetention(SPAN);

  private final CapturedLog log = new CapturedLog();

  private static final class Store {
    final World world;
    final SimulatedCluster cluster;
    final Client client;
    final TappedClient tap;

    Store(World world) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.client = cluster.newClient();
      this.tap = new TappedClient(cluster.newClient());
    }

    /** Returns a revision that the next write has replaced. */
    long write() {
      long old = world.await(client.kv().put("key", "old")).revision();
      world.await(client.kv().put("key", "new"));
      return old;
    }

    boolean has(long revision) {
      return world.await(
          client
              .kv()
              .get("key", GetOptions.DEFAULT.withRevision(revision))
              .handle((found, failure) -> failure == null));
    }

    long revision() {
      return world.await(client.kv().get("key")).revision();
    }

    long clusterId() {
      return world.await(client.kv().get("key")).header().clusterId();
    }

    long putAges(String value) {
      return world.await(client.kv().put(KEY, value)).revision();
    }

    long compactions() {
      return tap.calls.stream().filter("compact"::equals).count();
    }

    void checkKeepsTheSpanAndNoMore() {
      long old = write();
      world.advance(SPAN.minusSeconds(1));
      assertThat(has(old)).as("within the span").isTrue();
      world.advance(SPAN.dividedBy(2));
      assertThat(has(old)).as("after the span").isFalse();
    }
  }

  private void run(Consumer<Store> test) {
    Simulation.run(
        1,
        world -> {
          log.clear();
          test.accept(new Store(world));
        });
  }

  @AfterEach
  void restore() {
    log.close();
  }

  @Test
  void oneOfThreeInstancesCompactsAndAnIdleStoreComesToRest() {
    run(store -> {
      for (int i = 0; i < 3; i++) {
        var _ = Coordinator.of(store.tap.client(), OPTIONS);
      }
      store.checkKeepsTheSpanAndNoMore();
      long revision = store.revision();
      store.world.advance(SPAN.multipliedBy(5));
      assertThat(store.revision()).isEqualTo(revision);
      assertThat(store.compactions()).isOne();
      assertThat(log.lines("WARN")).isEmpty();
    });
  }

  @Test
  void itIsOffByDefaultAndEndsWithTheCoordinator() {
    run(store -> {
      var _ = Coordinator.of(store.tap.client());
      Coordinator.of(store.tap.client(), OPTIONS).close();
      long old = store.write();
      store.world.advance(SPAN.multipliedBy(3));
      assertThat(store.has(old)).isTrue();
    });
  }

  @Test
  void aJumpOfTheClockChangesNothing() {
    run(store -> {
      SimulatedProcess process = store.world.process("app");
      var _ = Coordinator.of(process.connect(store.cluster), OPTIONS);
      for (int days : new int[] {1, -2}) {
        var _ =
            process
                .executor()
                .schedule(() -> process.jumpClock(Duration.ofDays(days)), 7, TimeUnit.SECONDS);
        store.checkKeepsTheSpanAndNoMore();
      }
    });
  }

  @Test
  void instancesThatLiveShorterThanTheSpanAddUp() {
    run(store -> {
      long old = store.write();
      for (int i = 0; i < 5; i++) {
        try (Coordinator _ = Coordinator.of(store.tap.client(), OPTIONS)) {
          store.world.advance(SPAN.dividedBy(3));
        }
      }
      assertThat(store.has(old)).isFalse();
    });
  }

  @Test
  void anotherCompactorLeavesNothingToDo() {
    run(store -> {
      var _ = Coordinator.of(store.tap.client(), OPTIONS);
      for (int i = 0; i < 30; i++) {
        store.world.await(store.client.kv().compact(store.write()));
        store.world.advance(ROUND);
      }
      assertThat(store.compactions()).isZero();
      assertThat(log.lines("WARN")).isEmpty();
      assertThat(store.world.await(store.client.kv().get(KEY)).kvs().get(0).value().size())
          .isLessThan(200);
    });
  }

  @Test
  void failedCallsAreRepeatedAndWarnedOfOnce() {
    run(store -> {
      EtcdException lost = new IndeterminateException(StatusCode.UNAVAILABLE, null, "lost");
      store.tap.failNext("compact", lost);
      for (int i = 0; i < 4; i++) {
        store.tap.failNext(
            "compact", new EtcdException(StatusCode.PERMISSION_DENIED, null, "refused"));
      }
      store.tap.loseNextAnswer("compact", lost);
      var _ = Coordinator.of(store.tap.client(), OPTIONS);
      long old = store.write();
      store.world.advance(SPAN.multipliedBy(3));
      assertThat(store.has(old)).isFalse();
      assertThat(store.compactions()).isEqualTo(6);
      assertThat(log.lines("WARN")).singleElement().asString().contains("role root");
    });
  }

  @Test
  void aFullStoreIsCompactedToo() {
    run(store -> {
      for (int i = 0; i < 100; i++) {
        store.tap.failNext(
            "commit", new EtcdException(StatusCode.RESOURCE_EXHAUSTED, EtcdError.NO_SPACE, "full"));
      }
      var _ = Coordinator.of(store.tap.client(), OPTIONS);
      store.checkKeepsTheSpanAndNoMore();
      assertThat(log.lines("WARN")).singleElement().asString().contains("defrag", "disarm");
    });
  }

  @Test
  void theAgesOfVersion1AreReadAndWritten() {
    run(store -> {
      long old = store.write();
      String head = "version=1\ncluster=" + store.clusterId() + "\n";
      long stored = store.putAges(head + "ages=%d:19000 0:0\n\n".formatted(old + 1));
      var _ = Coordinator.of(store.tap.client(), OPTIONS);
      store.world.advance(ROUND.plusSeconds(1));
      assertThat(store.has(old)).isFalse();
      assertThat(store.world.await(store.client.kv().get(KEY)).kvs().get(0).value().utf8())
          .matches(head + "ages=%d:21\\d{3} %d:2\\d{3}\n\n".formatted(old + 1, stored));
    });
  }

  @Test
  void theFixtureOfVersion1IsRead() throws IOException {
    String text = Resources.toString(getClass().getResource("ages-v1.txt"), UTF_8);
    run(store -> {
      for (int i = 0; i < 20; i++) { // The key must be newer than its samples.
        var _ = store.putAges(text);
      }
      KeyValue stored = store.world.await(store.client.kv().get(KEY)).kvs().get(0);
      assertThat(RevisionAges.decode(stored, 8_542_449_417_274_739_665L).samples())
          .containsExactly(new RevisionAges.Sample(12, 10_012), new RevisionAges.Sample(16, 4_005));
    });
  }

  /** Clusters that were made with the same flags have the same id. */
  @ParameterizedTest
  @CsvSource({"0, 5", "1, 1"})
  void agesThatWereCopiedFromAnotherClusterAreIgnored(long idDifference, long revisionsAhead) {
    run(store -> {
      long old = store.write();
      store.putAges(
          "version=1\ncluster=%d\nages=%d:19000\n\n"
              .formatted(store.clusterId() + idDifference, old + revisionsAhead));
      var _ = Coordinator.of(store.tap.client(), OPTIONS);
      store.write();
      store.write();
      store.world.advance(SPAN.dividedBy(2));
      assertThat(store.has(old)).isTrue();
      store.checkKeepsTheSpanAndNoMore();
    });
  }
}
