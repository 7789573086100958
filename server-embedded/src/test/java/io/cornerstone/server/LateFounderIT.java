package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of a fixed list starts for the first time when the others have served. */
class LateFounderIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Cluster cluster;

  LateFounderIT(@TempDir Path root) {
    this.cluster = new Cluster(root, 3, config -> config);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /** The values make the log so long that it replays the old URLs well before the new ones. */
  @Test
  void findsPeersThatHaveMoved() {
    List.of(0, 1).forEach(cluster::launch);
    List.of(0, 1).forEach(cluster::awaitReady);
    for (int i = 0; i < 20; i++) {
      cluster.client(0).put("large", "x".repeat(1 << 20));
    }
    List.of(0, 1).forEach(this::move);
    cluster.client(0).put("order", "paid");

    cluster.launch(2);

    cluster.awaitReady(2);
    assertThat(cluster.client(2).get("order")).contains("paid");
  }

  /** The member keeps its old URL until it listens at the new one, so the quorum returns. */
  private void move(int number) {
    final ServerConfig config = cluster.config(number);
    final URI before = config.listeners().peerUrls().get(0);
    final URI next = URI.create("http://127.0.0.1:" + FreePorts.one());
    update(number, List.of(before.toString(), next.toString()));
    cluster.close(number);
    cluster.launch(
        config
            .withCluster(ClusterConfig.DEFAULT)
            .withListeners(config.listeners().withPeerUrls(List.of(next))));
    cluster.awaitReady(number);
    update(number, List.of(next.toString()));
  }

  private void update(int number, List<String> peerUrls) {
    final EmbeddedServer member = cluster.member(number);
    try (Client client = member.newClient()) {
      Waits.get(client.cluster().memberUpdate(member.memberId(), peerUrls), PATIENCE);
    }
    assertThat(cluster.client(1 - number).get("none")).isEmpty(); // The peer has applied it too.
  }
}
