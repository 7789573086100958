package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.TappedClient;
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
    try (TestCluster cluster = TestCluster.start(config)) {
      TappedClient tap = new TappedClient(cluster.newClient());
      try (Coordinator coordinator = Coordinator.of(tap.client())) {
        WorkQueue<Long> queue = coordinator.queue("numbers", Codec.DECIMAL).async();
        items.forEach(item -> queue.put(item).join());

        assertThat(queue.takeBatch(32).join())
            .map(Delivery::payload)
            .isEqualTo(items.subList(0, 16));
        tap.calls.clear();
        assertThat(queue.takeBatch(32).join())
            .map(Delivery::payload)
            .isEqualTo(items.subList(16, 32));
        assertThat(tap.calls)
            .as("a claim after its reads")
            .filteredOn("commit"::equals)
            .hasSizeLessThanOrEqualTo(3);
      }
    }
  }
}
