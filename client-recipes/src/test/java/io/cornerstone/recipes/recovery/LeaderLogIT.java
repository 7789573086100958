package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.election.internal.LeaderLoop;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@WithCluster
class LeaderLogIT {
  @Test
  void anOrderlyStopNamesNoException(Client client) throws InterruptedException {
    CountDownLatch leads = new CountDownLatch(1);
    try (CapturedLog log = new CapturedLog(LeaderLoop.class.getName());
        Coordinator coordinator = Coordinator.of(client)) {
      LeaderTask task =
          coordinator.lead(
              "stock",
              hold -> {
                leads.countDown();
                new CountDownLatch(1).await();
              });
      assertThat(leads.await(30, TimeUnit.SECONDS)).isTrue();

      task.close();

      assertThat(log.lines(" of stock ")).noneMatch(line -> line.contains("Exception"));
    }
  }
}
