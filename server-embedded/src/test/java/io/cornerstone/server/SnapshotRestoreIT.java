package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotRestoreIT {
  @Test
  void byDefaultNoRevisionOfTheLostHistoryIsRepeated(@TempDir Path root) {
    final Path file = root.resolve("backup.db");
    final long saved;
    final long lost;
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = server.newClient()) {
      server.ready().join();
      saved = client.kv().put("order", "open").join().header().revision();
      client.maintenance().snapshot(file).join();
      lost = client.kv().put("order", "paid").join().header().revision();
    }
    final List<URI> peerUrls = List.of(URI.create("http://127.0.0.1:1"));
    final ServerConfig config =
        ServerConfig.singleMember(root.resolve("data"))
            .withListeners(ListenerConfig.DEFAULT.withAdvertisedPeerUrls(peerUrls));

    SnapshotRestore.from(file).run(config);

    try (EmbeddedServer server = EmbeddedServer.start(config);
        Client client = server.newClient()) {
      server.ready().join();
      assertThat(client.kv().put("order", "cancelled").join().header().revision())
          .isEqualTo(saved + 1_000_000_001);
      assertThatThrownBy(() -> client.kv().compact(lost).join()).hasMessageContaining("compacted");
    }
  }
}
