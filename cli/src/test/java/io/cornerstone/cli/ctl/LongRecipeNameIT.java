package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue whose name makes the request for its state too large does not hide other recipes. */
@Timeout(120)
class LongRecipeNameIT {
  @ParameterizedTest
  @ValueSource(ints = {32, 128})
  void theListSkipsItWithALine(int txnOpsMax) throws Exception {
    ServerConfig config =
        ServerConfig.DEFAULT.withLimits(LimitConfig.DEFAULT.withTxnOpsMax(txnOpsMax));
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      server.ready().join();
      String endpoint = server.clientUrls().get(0).toString();
      try (Client client = Client.connect(endpoint);
          Coordinator coordinator = Coordinator.of(client)) {
        for (int i = 0; i < 20; i++) {
          var _ = coordinator.lock("locks/" + i).acquire(Duration.ofSeconds(30));
        }
        coordinator.queue("q".repeat(100_000), Codec.UTF8).put("item");
        coordinator.queue("reports", Codec.UTF8).put("item");
        String list = "--command-timeout=30s --endpoints=" + endpoint + " recipes list";
        String shortened = "q".repeat(60) + "...";

        CtlRun text = CtlRun.of(list);
        assertThat(text.err())
            .isEqualTo(
                "Skipped %s, whose name is too long for the cluster's limit on a request.\n",
                shortened);
        assertThat(text.exitCode()).isZero();
        assertThat(text.out()).contains("locks/19", "reports").doesNotContain("qqq");
        assertThat(CtlRun.of(list + " -w json").out())
            .contains("reports", "\"tooLong\":[\"" + shortened + "\"]");
      }
    }
  }

  @Test
  void sessionsAndShowSurviveIt() throws Exception {
    String name = "q".repeat(100_000);
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      server.ready().join();
      String endpoint = server.clientUrls().get(0).toString();
      try (Client client = Client.connect(endpoint);
          Coordinator coordinator = Coordinator.of(client)) {
        var _ = coordinator.lock("report").acquire(Duration.ofSeconds(30));
        coordinator.queue(name, Codec.UTF8).put("item");
        var _ = coordinator.queue(name, Codec.UTF8).take();
        String recipes = "--command-timeout=30s --endpoints=" + endpoint + " recipes ";

        for (String command : List.of("sessions", "show report")) {
          CtlRun run = CtlRun.of(recipes + command);
          assertThat(run.exitCode()).as(run.err()).isZero();
          assertThat(run.out()).contains("report").hasSizeLessThan(2_000);
        }
        assertThat(CtlRun.of(recipes + "sessions").err()).startsWith("Skipped qqq").hasLineCount(1);
        assertThat(CtlRun.of(recipes + "show " + name).err())
            .isEqualTo(
                "Error: the name %s... is too long for the cluster's limit on a request\n",
                "q".repeat(60));
      }
    }
  }
}
