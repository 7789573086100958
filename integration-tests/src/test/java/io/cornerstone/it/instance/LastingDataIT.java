package io.cornerstone.it.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.FreePorts;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** An application without a framework learns from its log that its data will not last. */
@Isolated
class LastingDataIT {
  @Test
  void theFirstLastingRecipeInATemporaryDirectoryWarns() {
    assertThat(warnings(StorageConfig.DEFAULT, LastingDataIT::useSeveral))
        .singleElement()
        .asString()
        .contains("the counter invoices", "StorageConfig.withDataDir");
  }

  @Test
  void aDataDirectoryNeedsNoWarning(@TempDir Path directory) {
    assertThat(warnings(StorageConfig.DEFAULT.withDataDir(directory), LastingDataIT::useSeveral))
        .isEmpty();
  }

  @Test
  void aJobWarnsSinceItWouldForgetItsPauseAndItsMissedTimes() {
    Consumer<Coordinator> use = one -> one.schedule("report", Schedule.onDemand(), run -> {});
    assertThat(warnings(StorageConfig.DEFAULT, use))
        .singleElement()
        .asString()
        .contains("the job report");
  }

  private static void useSeveral(Coordinator coordinator) {
    var _ = coordinator.lock("stock");
    var _ = coordinator.counter("invoices");
    var _ = coordinator.queue("mails", Codec.UTF8);
  }

  private static List<String> warnings(StorageConfig storage, Consumer<Coordinator> use) {
    JoinConfig join = JoinConfig.of("127.0.0.1:" + FreePorts.one()).withVoters(1);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try (ClusterInstance instance =
            ClusterInstance.start(join, ServerConfig.DEFAULT.withStorage(storage));
        Client client = instance.newClient();
        Coordinator coordinator = Coordinator.of(client)) {
      instance.ready().join();
      use.accept(coordinator);
    } finally {
      System.setErr(before);
    }
    return log.toString(UTF_8)
        .lines()
        .filter(line -> line.contains("temporary directory"))
        .toList();
  }
}
