package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoppedTestRunIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** The cluster goes on running, so the keys would stay there. */
  @Test
  void leavesNoKeysOnARunningCluster() {
    try (TestCluster cluster = TestCluster.start(1, config -> config);
        Client whole = cluster.newClient();
        RunningCommand tests =
            RunningCommand.startOpen(
                StoppedTestRun.command(cluster.member(0).endpoint()), Map.of())) {
      tests.awaitOutput("written", PATIENCE);
      assertThat(whole.kv().get(KeyRange.all()).join().count()).isEqualTo(1);

      tests.stop(PATIENCE);

      assertThat(whole.kv().get(KeyRange.all()).join().count()).isZero();
    }
  }
}
