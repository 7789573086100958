package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class RequestLimitIT {
  @Test
  void aBatchShrinksOnceToTheLimitOfTheCluster() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-txn-ops=64");
    List<Long> items = LongStream.range(0, 100).boxed().toList();
    try (CapturedLog log = new CapturedLog(WorkQueue.class.getName());
        TestCluster cluster = TestCluster.start(config);
        Coordinator coordinator = Coordinator.of(cluster.newClient())) {
      WorkQueue<Long> queue = coordinator.queue("numbers", Codec.DECIMAL).async();
      items.forEach(item -> queue.put(item).join());

      assertThat(queue.takeBatch(32).join()).map(Delivery::payload).isEqualTo(items.subList(0, 8));
      assertThat(queue.takeBatch(32).join()).map(Delivery::payload).isEqualTo(items.subList(8, 16));
      assertThat(log.lines("a consumer of numbers halves the items")).hasSize(1);

      // The refused claim must not shrink the group of due items in which priorities hold.
      ItemOptions soon = ItemOptions.DEFAULT.withDelay(Duration.ofMillis(1));
      items.subList(0, 30).forEach(item -> queue.put(item, soon).join());
      queue.put(-1L, soon.withPriority(1)).join();
      Eventually.holds(() -> queue.counts().join().delayed() == 0);
      assertThat(queue.take().join().payload()).isEqualTo(-1L);
    }
  }

  /** With 24 operations, even the read of a batch's deduplication keys is too long. */
  @ParameterizedTest
  @CsvSource({"64, false", "64, true", "24, true"})
  void concurrentPutsAreStoredOnceAndInOrder(int operationsMax, boolean hasKeys) {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-txn-ops=" + operationsMax);
    List<Long> items = LongStream.range(0, 160).boxed().toList();
    try (TestCluster cluster = TestCluster.start(config);
        Coordinator coordinator = Coordinator.of(cluster.newClient())) {
      WorkQueue<Long> queue = coordinator.queue("numbers", Codec.DECIMAL).async();
      List<Long> sent = hasKeys ? Stream.concat(items.stream(), items.stream()).toList() : items;

      List<CompletableFuture<Void>> puts =
          sent.stream().map(item -> queue.put(item, optionsOf(item, hasKeys))).toList();

      puts.forEach(CompletableFuture::join);
      assertThat(takeAll(queue)).isEqualTo(items);
    }
  }

  @Test
  void onlyTheItemThatIsTooLargeFails() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-request-bytes=20000");
    List<String> items =
        IntStream.range(0, 30).mapToObj(i -> i + "x".repeat(i == 7 ? 30_000 : 2_000)).toList();
    try (TestCluster cluster = TestCluster.start(config);
        Coordinator coordinator = Coordinator.of(cluster.newClient())) {
      WorkQueue<String> queue = coordinator.queue("texts", Codec.UTF8).async();

      List<CompletableFuture<Void>> puts = items.stream().map(queue::put).toList();

      assertThatThrownBy(puts.get(7)::join).hasMessageContaining("too large");
      puts.get(29).join();
      assertThat(takeAll(queue))
          .isEqualTo(items.stream().filter(item -> !item.equals(items.get(7))).toList());
    }
  }

  /** A busy producer always has a pending put, and would otherwise send each one alone for good. */
  @ParameterizedTest
  @CsvSource({"1, 60000", "2, 30000"})
  void putsAfterLargeItemsShareFullBatchesAgain(int largeCount, int largeSize) {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-request-bytes=50000");
    try (TestCluster cluster = TestCluster.start(config);
        Coordinator coordinator = Coordinator.of(cluster.newClient())) {
      WorkQueue<String> queue = coordinator.queue("texts", Codec.UTF8).async();

      List<CompletableFuture<Void>> puts =
          IntStream.range(0, 400)
              .mapToObj(i -> queue.put("x".repeat(i < largeCount ? largeSize : 1)))
              .toList();

      puts.stream().skip(largeCount).forEach(CompletableFuture::join);
      long writes = coordinator.client().kv().get("any").join().header().revision();
      assertThat(writes).isLessThan(100);
    }
  }

  private static ItemOptions optionsOf(long item, boolean hasKey) {
    return hasKey ? ItemOptions.DEFAULT.withDeduplicationKey("k" + item) : ItemOptions.DEFAULT;
  }

  private static <T> List<T> takeAll(WorkQueue<T> queue) {
    return Stream.generate(() -> queue.tryTake().join())
        .takeWhile(Optional::isPresent)
        .map(delivery -> delivery.orElseThrow().payload())
        .toList();
  }
}
