package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The message of a call whose deadline passes without a connection. */
@Timeout(120)
class UnconnectedCallIT {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(200);

  @Test
  void namesEndpointAndCauseWhileTheFirstLoginRuns() {
    String endpoint = "http://127.0.0.1:" + FreePorts.one();
    try (Client client =
        Client.connect(config(endpoint).withCredentials(new Credentials("u", "p")))) {
      var _ = client.kv().get("starts the login");
      Eventually.holds(() -> client.diagnose().join().endpoints().get(0).failures() > 0);
      assertThatThrownBy(() -> client.kv().withTimeout(SHORT).get("k").join())
          .hasMessageContaining("no login in time")
          .hasMessageContaining(endpoint + ": Connection refused");
    }
  }

  @Test
  void doesNotPresentTheTimeOfOneAttemptAsTheTimeout() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getAllByName("127.0.0.1")[0]);
        Client client = Client.connect(config("http://127.0.0.1:" + silent.getLocalPort()))) {
      assertThatThrownBy(() -> client.kv().withTimeout(SHORT).get("k").join())
          .hasMessageContaining("the deadline")
          .hasMessageNotContaining(" ms");
    }
  }

  private static ClientConfig config(String endpoint) {
    return ClientConfig.DEFAULT
        .withEndpoints(List.of(endpoint))
        .withCallTimeout(LONG)
        .withConnectTimeout(LONG);
  }
}
