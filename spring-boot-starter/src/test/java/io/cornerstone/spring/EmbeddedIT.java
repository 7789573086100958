package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.internal.Clients;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

class EmbeddedIT {
  private final ApplicationContextRunner runner =
      Contexts.embedded().withPropertyValues("cornerstone.await-cluster=30s");

  @Test
  void keepsItsDataAndStopsWithTheContext(@TempDir Path data) {
    ApplicationContextRunner durable =
        runner.withPropertyValues(
            "cornerstone.embedded.data-dir=" + data,
            "cornerstone.embedded.client-url=http://127.0.0.1:" + Ports.free());
    durable.run(context -> context.getBean(Client.class).kv().put("color", "blue").join());
    // Other settings, so this is another member, which needs the directory and the port.
    durable
        .withPropertyValues("cornerstone.embedded.history-kept=2h")
        .run(context ->
            assertThat(context.getBean(Client.class).kv().get("color").join().kvs()).hasSize(1));
  }

  @Test
  void startsItsTokensAboveThoseOfTheLastRun() {
    List<Long> tokens = new ArrayList<>();
    for (int run = 0; run < 2; run++) {
      runner.run(context -> {
        CoordinatedLock lock = context.getBean(Coordinator.class).lock("stock");
        for (int i = 0; i < 2; i++) {
          tokens.add(lock.call(Duration.ofSeconds(30), CoordinatedHold::fencingToken));
        }
      });
    }
    assertThat(tokens).hasSize(4).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void compactsItsHistory() {
    runner
        .withPropertyValues("cornerstone.embedded.history-kept=100ms")
        .run(context -> {
          Client client = context.getBean(Client.class);
          long first = client.kv().put("a", "1").join().revision();
          client.kv().put("a", "2").join();
          Contexts.until(() ->
              client
                  .kv()
                  .get("a", GetOptions.DEFAULT.withRevision(first))
                  .handle((found, failure) -> failure != null)
                  .join());
        });
  }

  @Test
  void servesAnImportAndThenTheContext() {
    MockEnvironment early = new MockEnvironment();
    TestPropertyValues.of("cornerstone.embedded.enabled=true", "cornerstone.embedded.voters=1")
        .applyTo(early);
    ClientConfig config;
    try (Client client = Clients.connect(Binder.get(early))) {
      config = client.config();
    }
    runner.run(context ->
        assertThat(context.getBean(Client.class).config().endpoints())
            .isEqualTo(config.endpoints()));
  }

  @Test
  void explainsAPortThatIsTaken() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      runner
          .withPropertyValues(
              "cornerstone.embedded.client-url=http://127.0.0.1:" + taken.getLocalPort())
          .run(context ->
              assertThat(Contexts.analysisOf(context))
                  .contains("cannot start", ":" + taken.getLocalPort()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "jion=127.0.0.1:1, embedded.jion is unknown",
    "secret=0123456789abcdef, needs cornerstone.embedded.join",
    "voters=3, cornerstone.embedded.voters=1",
    "join-only=true, needs cornerstone.embedded.join",
    "snapshot-dir=snapshots, needs cornerstone.embedded.join"
  })
  void formsNoPrivateClusterIfOneOfSeveralInstancesWasMeant(
      String setting, String explanation, @TempDir Path data) {
    runner
        .withPropertyValues(
            "cornerstone.embedded.data-dir=" + data, "cornerstone.embedded." + setting)
        .run(context -> assertThat(Contexts.analysisOf(context)).contains(explanation));
    assertThat(data).isEmptyDirectory();
  }
}
