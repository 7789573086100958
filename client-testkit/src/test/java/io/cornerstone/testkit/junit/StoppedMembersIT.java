package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Members that a test has stopped run again before any code of the next test. */
@WithCluster(isolation = Isolation.CLUSTER)
class StoppedMembersIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  StoppedMembersIT(Client client) {
    assertServes(client);
  }

  @RepeatedTest(2)
  void stopsTheMember(TestCluster cluster) {
    cluster.member(0).kill();
  }

  @Nested
  class Later {
    @BeforeAll
    static void prepare(Client client) {
      assertServes(client);
    }

    @Test
    void theMemberRuns(TestCluster cluster) {
      assertThat(cluster.member(0).isRunning()).isTrue();
    }
  }

  private static void assertServes(Client client) {
    assertThat(client.kv().withTimeout(PATIENCE).get("a").join().count()).isZero();
  }
}
