package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutAllException;
import io.cornerstone.client.kv.PutAllResult;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.testkit.history.client.ClientHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writes and reads many keys while answers are lost and the leader changes. */
class ManyKeysSimulationTest {
  private static final int SEEDS = 3;
  private static final int KEYS = 1_500;
  private static final KeyRange ALL = KeyRange.prefix("k");

  private int read;

  @Test
  void putAllConfirmsOnlyWhatIsWrittenAndRepeatsNothing() {
    Simulation.run(
        SEEDS,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          SimulatedProcess process = world.process("importer");
          Client client = process.connect(cluster);
          for (int fault = 0; fault < 3; fault++) {
            Kv kv = Namespace.of(client, fault + "/").kv();
            read = 0;
            CompletableFuture<PutAllResult> result = kv.putAll(entries(0));
            int faultAt = 1 + world.random().nextInt(KEYS / 2);
            world.await("a part of the import", () -> read >= faultAt);
            world.advance(Duration.ofNanos(world.random().nextInt(2_000_000)));
            disturb(world, cluster, process, fault);
            world.await("the end of the import", result::isDone);
            recover(world, cluster);
            if (fault == 0) {
              assertThat(result).isCompletedExceptionally();
            }
            checkAndResume(world, kv, result);
          }
        });
  }

  private void checkAndResume(World world, Kv kv, CompletableFuture<PutAllResult> result) {
    List<KeyValue> stored = world.await(kv.get(ALL)).kvs();
    assertThat(stored).allMatch(one -> one.version() == 1);
    assertThat(stored).extracting(KeyValue::key).isEqualTo(keys(stored.size()));
    if (world.await(result.handle((written, failure) -> failure)) instanceof PutAllException e) {
      assertThat(stored.size() - e.confirmed()).isIn(0L, e.isIndeterminate() ? 128L : 0L);
      world.await(kv.putAll(entries(e.confirmed())));
    }
    assertThat(world.await(kv.get(ALL)).kvs()).extracting(KeyValue::key).isEqualTo(keys(KEYS));
  }

  @Test
  void failsIfItsCollectionIsClearedAfterTheCall() {
    Simulation.run(
        1,
        world -> {
          Kv kv = Namespace.of(world.cluster(1).newClient(), "app/").kv();
          Map<String, String> map = new HashMap<>(Map.of("a", "1", "b", "2"));
          List<Map.Entry<Bytes, Bytes>> list = new ArrayList<>();
          entries(0).forEach(list::add);
          List<CompletableFuture<PutAllResult>> results = List.of(kv.putAll(map), kv.putAll(list));
          map.clear();
          list.clear();
          for (CompletableFuture<PutAllResult> result : results) {
            assertThatThrownBy(() -> world.await(result))
                .hasCauseInstanceOf(PutAllException.class)
                .hasRootCauseInstanceOf(ConcurrentModificationException.class);
          }
        });
  }

  @Test
  void theTimeoutCountsForEachBatch() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          CompletableFuture<PutAllResult> result =
              cluster.newClient().kv().withTimeout(Duration.ofSeconds(1)).putAll(entries(0));
          for (int pause = 0; pause < 4; pause++) {
            cluster.members().get(0).pause(Duration.ofMillis(600));
            world.advance(Duration.ofMillis(600));
            int before = read;
            world.await("the next batch", () -> read > before);
          }
          assertThat(result).isNotDone();
          assertThat(world.await(result).count()).isEqualTo(KEYS);
        });
  }

  @Test
  void aRecordedClientWritesTheSameBatchesInSimulatedTime() {
    Simulation.run(
        1,
        world -> {
          ClientHistory history = world.newClientHistory();
          SimulatedCluster cluster = world.cluster(1);
          Kv kv = history.record("importer", cluster.newClient()).kv();
          long before = world.await(kv.get(ALL)).revision();
          assertThat(world.await(kv.putAll(entries(KEYS - 257))).revision()).isEqualTo(before + 3);
          assertThat(world.await(kv.get(ALL)).count()).isEqualTo(257);

          cluster.members().get(0).pause(Duration.ofSeconds(3));
          List<CompletableFuture<PutAllResult>> late =
              List.of(
                  kv.putAll(entries(0)).orTimeout(1, TimeUnit.SECONDS),
                  kv.withTimeout(Duration.ofSeconds(1)).putAll(entries(0)));
          world.advance(Duration.ofSeconds(2));
          assertThat(late).allMatch(CompletableFuture::isCompletedExceptionally);
          world.await(kv.get(ALL));
          history.check();
        });
  }

  @Test
  void aResumedScanMissesAndRepeatsNoKey() {
    Simulation.run(
        SEEDS,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          SimulatedProcess process = world.process("exporter");
          Client client =
              process.connect(
                  cluster, ClientConfig.DEFAULT.withCallTimeout(Duration.ofSeconds(60)));
          Kv kv = client.kv();
          world.await(kv.putAll(entries(0)));
          ScanOptions paged = ScanOptions.DEFAULT.withPageSize(100);
          ScanOptions resuming = paged.withResumeAfterCompaction();
          Export plain = new Export(kv, paged);
          // The first reads a stream, and the second reads pages.
          List<Export> exports =
              List.of(
                  new Export(kv, resuming),
                  new Export(RevisionGuard.ordered(client).kv(), resuming));
          plain.request(1);
          exports.forEach(export -> export.request(1));
          world.advance(Duration.ofSeconds(1));
          for (int round = 0; round < 6; round++) {
            String changing = key(world.random().nextInt(KEYS)).utf8() + "-new";
            world.await(kv.compact(world.await(kv.put(changing, "")).revision()));
            exports.forEach(export -> export.request(100 + world.random().nextInt(100)));
            world.advance(Duration.ofNanos(world.random().nextInt(5_000_000)));
            disturb(world, cluster, process, round % 3);
            recover(world, cluster);
            world.await(kv.delete(changing));
          }
          for (Export export : exports) {
            export.request(Long.MAX_VALUE);
            world.await(export.end);
            assertThat(export.keys)
                .isSorted()
                .filteredOn(key -> !key.utf8().endsWith("-new"))
                .isEqualTo(keys(KEYS));
          }
          plain.request(Long.MAX_VALUE);
          assertThatThrownBy(() -> world.await(plain.end))
              .cause()
              .isInstanceOf(CompactedException.class)
              .hasMessageContaining("withResumeAfterCompaction");
        });
  }

  private static void disturb(
      World world, SimulatedCluster cluster, SimulatedProcess process, int fault) {
    switch (fault) {
      case 0 -> cluster.members().forEach(member -> world.cut(member, process));
      case 1 -> cluster.awaitLeader().kill();
      default -> world.isolate(cluster.awaitLeader());
    }
    world.advance(Duration.ofSeconds(6));
    cluster.members().forEach(world::breakConnections); // Drops the answers that a cut holds back.
  }

  private static void recover(World world, SimulatedCluster cluster) {
    world.heal();
    cluster.members().forEach(SimulatedMember::restart);
    cluster.awaitReady();
    world.advance(Duration.ofSeconds(10));
  }

  private Iterable<Map.Entry<Bytes, Bytes>> entries(long skipped) {
    return () ->
        keys(KEYS).stream()
            .skip(skipped)
            .map(key -> Map.entry(key, Bytes.of("v" + read++)))
            .iterator();
  }

  private static List<Bytes> keys(int count) {
    return IntStream.range(0, count).mapToObj(ManyKeysSimulationTest::key).toList();
  }

  private static Bytes key(int number) {
    return Bytes.of("k" + (10_000 + number));
  }

  private static final class Export implements Flow.Subscriber<KeyValue> {
    final List<Bytes> keys = new ArrayList<>();
    final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private final CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();

    Export(Kv kv, ScanOptions options) {
      kv.scan(ALL, options).subscribe(this);
    }

    void request(long count) {
      subscribed.join().request(count);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscribed.complete(subscription);
    }

    @Override
    public void onNext(KeyValue item) {
      keys.add(item.key());
    }

    @Override
    public void onError(Throwable failure) {
      end.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      end.complete(true);
    }
  }
}
