package io.cornerstone.recipes.config;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithCluster
class LiveConfigIT {
  @TempDir Path directory;

  @Test
  void theLastGoodValueStaysInForce(Client client) throws Exception {
    Path lastGood = directory.resolve("threads");
    BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
    try (LiveConfig<Long> config = LiveConfig.open(client, "threads", Codec.DECIMAL, lastGood)) {
      assertThatThrownBy(config::get).isInstanceOf(IllegalStateException.class);
      client.kv().put("threads", "4").join();
      assertThat(config.ready().get(30, SECONDS).get()).isEqualTo(4);
      config.listen(seen::add);

      client.kv().put("threads", "many").join();
      client.kv().delete("threads").join();
      client.kv().put("threads", "8").join();

      assertThat(seen.poll(30, SECONDS)).isEqualTo(8);
      assertThat(config.get()).isEqualTo(8);
    }
    assertThat(Files.readString(lastGood)).isEqualTo("8");
  }

  @Test
  void aStartDuringAnOutageBeginsWithTheFile() throws Exception {
    Path lastGood = Files.writeString(directory.resolve("threads"), "6");
    try (Client away = Client.connect("http://127.0.0.1:1");
        LiveConfig<Long> config = LiveConfig.open(away, "threads", Codec.DECIMAL, lastGood)) {
      assertThat(config.ready().get(30, SECONDS).get()).isEqualTo(6);
    }
  }

  @Test
  void aDamagedFileIsPassedOver(Client client) throws Exception {
    Path lastGood = Files.writeString(directory.resolve("other"), "?");
    client.kv().put("other", "5").join();
    try (LiveConfig<Long> config = LiveConfig.open(client, "other", Codec.DECIMAL, lastGood)) {
      assertThat(config.ready().get(30, SECONDS).get()).isEqualTo(5);
    }
  }

  @Test
  void endsTheWaitForAValueWhenItIsClosed() {
    try (Client away = Client.connect("http://127.0.0.1:1")) {
      LiveConfig<Long> config = LiveConfig.open(away, "threads", Codec.DECIMAL);
      CompletableFuture<LiveConfig<Long>> ready = config.ready();

      config.close();

      assertThatThrownBy(() -> ready.get(30, SECONDS))
          .hasCauseInstanceOf(CancellationException.class);
    }
  }

  @Test
  @WithCluster(accessControl = true)
  void continuesWhenARefusedKeyIsPermittedAgain(TestCluster cluster, Client root) throws Exception {
    Path lastGood = Files.writeString(directory.resolve("threads"), "6");
    root.kv().withTimeout(TestCluster.PATIENCE).put("threads", "7").join();
    try (Client anna = cluster.newClient("anna");
        LiveConfig<Long> saved = LiveConfig.open(anna, "threads", Codec.DECIMAL, lastGood);
        LiveConfig<Long> empty = LiveConfig.open(anna, "threads", Codec.DECIMAL)) {
      assertThatThrownBy(() -> empty.ready().get(60, SECONDS))
          .hasMessageContaining("permission denied");
      assertThat(saved.get()).isEqualTo(6);
      // Listeners run after the file is written, so the directory can then be deleted.
      CompletableFuture<Long> changed = new CompletableFuture<>();
      saved.listen(changed::complete);

      root.auth()
          .withTimeout(TestCluster.PATIENCE)
          .roleGrant("anna", Permission.read(KeyRange.all()))
          .join();

      assertThat(changed.get(60, SECONDS)).isEqualTo(7);
      assertThat(saved.get()).isEqualTo(7);
    }
  }
}
