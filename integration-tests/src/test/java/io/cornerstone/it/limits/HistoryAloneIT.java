package io.cornerstone.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Recipes that leave no key behind never fill a server without a setting for compaction. The short
 * forms use long names, and are patient since the build is busy; the long ones have the client's
 * default timeout, and their size is {@code -Dcornerstone.locks}.
 */
class HistoryAloneIT {
  private static final int THREADS = 16;
  private static final int MANY = Integer.getInteger("cornerstone.locks", 1_000_000);
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String LONG_NAME = "x".repeat(4000);

  private interface Step {
    void run(int number) throws Exception;
  }

  private interface Work {
    void run(Coordinator coordinator) throws Exception;
  }

  @Test
  void locksPassTheQuotaOfThreeMembers() throws Exception {
    serves(3, HistoryAloneIT::smallQuota, true, locks(300, LONG_NAME, THREADS));
  }

  @Test
  void aLockForEachOrderPassesTheMemoryBudget() throws Exception {
    serves(1, HistoryAloneIT::smallBudget, true, locks(1300, LONG_NAME, Integer.MAX_VALUE));
  }

  @Test
  void handledItemsPassTheQuota() throws Exception {
    serves(1, HistoryAloneIT::smallQuota, true, items(400, LONG_NAME));
  }

  @Test
  @Tag("long")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aMillionLocks() throws Exception {
    serves(1, HistoryAloneIT::smallQuota, false, locks(MANY, "order-", THREADS / 2));
  }

  @Test
  @Tag("long")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aMillionLocksWithNewNames() throws Exception {
    serves(1, HistoryAloneIT::smallBudget, false, locks(MANY, "order-", Integer.MAX_VALUE));
  }

  @Test
  @Tag("long")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aLongQueue() throws Exception {
    serves(3, HistoryAloneIT::smallQuota, false, items(MANY / 10, "item-"));
  }

  private static ServerConfig smallQuota(ServerConfig config) {
    return config.withStorage(config.storage().withQuotaBytes(1 << 20));
  }

  private static ServerConfig smallBudget(ServerConfig config) {
    return config.withLimits(config.limits().withMemoryBudgetBytes(16 << 20));
  }

  private static void serves(
      int members, UnaryOperator<ServerConfig> limits, boolean isPatient, Work work)
      throws Exception {
    ClientConfig calls =
        isPatient ? ClientConfig.DEFAULT.withCallTimeout(PATIENCE) : ClientConfig.DEFAULT;
    try (TestCluster cluster = TestCluster.start(members, limits);
        Client client = Client.connect(calls.withEndpoints(cluster.endpoints()));
        Coordinator coordinator = Coordinator.of(client)) {
      GetOptions first =
          GetOptions.DEFAULT.withRevision(client.kv().put("k", "").join().revision());

      work.run(coordinator);

      assertThat(client.maintenance().alarms().join().alarms()).isEmpty();
      assertThat(client.kv().get("k", first))
          .as("a read from before the limit was reached")
          .failsWithin(PATIENCE)
          .withThrowableThat()
          .withCauseInstanceOf(CompactedException.class);
    }
  }

  private static Work locks(int count, String prefix, int names) {
    return coordinator ->
        inParallel(count, n -> coordinator.lock(prefix + n % names).run(PATIENCE, _ -> {}));
  }

  private static Work items(int count, String prefix) {
    return coordinator -> {
      CoordinatedQueue<String> queue = coordinator.queue("items", Codec.UTF8);
      Semaphore backlog = new Semaphore(2 * THREADS);
      Set<String> open = ConcurrentHashMap.newKeySet();
      queue.onItem(THREADS, item -> backlog.release(open.remove(item) ? 1 : 0));
      inParallel(
          count,
          n -> {
            assertThat(backlog.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            open.add(prefix + n);
            queue.put(prefix + n);
          });
      assertThat(backlog.tryAcquire(2 * THREADS, PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    };
  }

  private static void inParallel(int count, Step step) throws Exception {
    AtomicInteger next = new AtomicInteger();
    Callable<Boolean> loop =
        () -> {
          for (int n = next.getAndIncrement(); n < count; n = next.getAndIncrement()) {
            step.run(n);
          }
          return true;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Callable<Boolean>> loops = IntStream.range(0, THREADS).mapToObj(_ -> loop).toList();
      for (Future<Boolean> done : threads.invokeAll(loops)) {
        done.get();
      }
    }
  }
}
