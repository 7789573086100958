package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
}
