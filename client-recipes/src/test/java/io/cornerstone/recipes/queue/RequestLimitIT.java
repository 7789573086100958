package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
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
      assertThat(log.lines("shortens its requests to 16 items")).hasSize(1);
    }
  }
}
