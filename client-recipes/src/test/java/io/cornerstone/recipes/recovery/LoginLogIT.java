package io.cornerstone.recipes.recovery;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A password that was written into the user name stays out of the log. */
@Timeout(120)
class LoginLogIT {
  @Test
  void omitsWhatFollowsAColonInTheUserName() {
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT.withAccessControl())) {
      ClientConfig config =
          ClientConfig.DEFAULT
              .withEndpoints(cluster.endpoints())
              .withCallTimeout(PATIENCE)
              .withCredentials(new Credentials("root:SECRET:MORE", "x"));
      try (CapturedLog log = new CapturedLog();
          Client client = Client.connect(config)) {
        assertThat(client.kv().get("k")).failsWithin(PATIENCE);
        assertThat(log.lines("the login of root:"))
            .singleElement()
            .asString()
            .contains("the login of root:*** is refused");
        assertThat(config.toString()).doesNotContain("SECRET");
      }
    }
  }
}
