package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SemaphoreCostTest {
  @Test
  void theBytesOfAnAcquireDoNotGrowWithThePermitsInUse() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          cluster.awaitReady();
          long few = bytesForTheLastPermit(world, cluster, "a", 10);
          long many = bytesForTheLastPermit(world, cluster, "b", 100);

          assertThat(few).isPositive();
          assertThat(many).as("only the numbers are longer").isLessThan(few * 5 / 4);
        });
  }

  /** The size of the keys and values that an acquire receives. */
  private static long bytesForTheLastPermit(
      World world, SimulatedCluster cluster, String name, int inUse) {
    TappedClient tapped = new TappedClient(cluster.newClient());
    Semaphore semaphore =
        new Semaphore(world.await(Session.open(tapped.client())), name, inUse + 1);
    for (int i = 0; i < inUse; i++) {
      world.await(semaphore.acquire());
    }
    CompletableFuture<Object> answer = tapped.nextAnswer("commit");
    tapped.calls.clear();

    world.await(semaphore.acquire());

    // The other calls are the reads of older holds, which begin to watch their keys.
    assertThat(tapped.calls).containsOnlyOnce("commit");
    return ((TxnResult) answer.join())
        .results().stream()
            .filter(OpResult.Get.class::isInstance)
            .flatMap(result -> ((OpResult.Get) result).result().kvs().stream())
            .mapToLong(kv -> kv.key().size() + kv.value().size())
            .sum();
  }
}
