package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.host.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The log tells when the coordinator's cluster is probably not the one that was meant. */
@ExtendWith(OutputCaptureExtension.class)
class ClusterWarningsIT {
  private static final String OTHER_CLIENT = "defaultCandidate = false";
  private static final String TEMPORARY = "cornerstone.embedded.data-dir";

  private final String ours = "127.0.0.1:" + Ports.free();
  private final String theirs = "127.0.0.1:" + Ports.free();
  private final ApplicationContextRunner runner =
      Contexts.bare().withPropertyValues("cornerstone.close-timeout=200ms");
  private final ApplicationContextRunner configured =
      runner.withPropertyValues("cornerstone.endpoints=" + ours);
  private final ApplicationContextRunner embedded =
      runner.withPropertyValues(
          "cornerstone.embedded.enabled=true", "cornerstone.embedded.voters=1");

  private static Supplier<Client> clientOf(String endpoint) {
    return () -> Client.connect(ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)));
  }

  private static List<String> lines(CapturedOutput log, String text) {
    return log.getAll().lines().filter(line -> line.contains(text)).toList();
  }

  private static List<String> endpointsOf(ApplicationContext context) {
    return context.getBean(Coordinator.class).client().config().endpoints();
  }

  @Test
  void aClientOfAnotherClusterGetsOneWarningAlsoIfItIsLazy(CapturedOutput log) {
    configured
        .withBean("eager", Client.class, clientOf(theirs), bean -> bean.setPrimary(true))
        .run(
            context -> {
              assertThat(lines(log, OTHER_CLIENT))
                  .singleElement()
                  .asString()
                  .contains(ours, theirs);
              assertThat(endpointsOf(context)).containsExactly(theirs);
            });
    configured
        .withBean("lazy", Client.class, clientOf(theirs), bean -> bean.setLazyInit(true))
        .run(context -> assertThat(endpointsOf(context)).containsExactly(theirs));

    assertThat(lines(log, OTHER_CLIENT)).hasSize(2);
  }

  @Configuration(proxyBeanMethods = false)
  static class Remedy {
    @Bean(defaultCandidate = false)
    Client other() {
      return clientOf("127.0.0.1:" + Ports.free()).get();
    }
  }

  @Test
  void theRemedyAndAnIntendedReplacementAreQuiet(CapturedOutput log) {
    configured
        .withUserConfiguration(Remedy.class)
        .run(context -> assertThat(endpointsOf(context)).containsExactly(ours));
    configured
        .withBean(Client.class, clientOf("http://" + ours))
        .run(ClusterWarningsIT::endpointsOf);
    runner.withBean(Client.class, clientOf(theirs)).run(ClusterWarningsIT::endpointsOf);

    assertThat(lines(log, OTHER_CLIENT)).isEmpty();
  }

  @Test
  void lastingDataInATemporaryDirectoryGetsOneWarning(CapturedOutput log) {
    List<ThrowingConsumer<Coordinator>> uses =
        List.of(
            each -> each.queue("orders", Codec.UTF8),
            each -> each.timers("reminders", Codec.UTF8),
            each -> each.once("migration", hold -> {}));
    for (ThrowingConsumer<Coordinator> use : uses) {
      embedded.run(
          context -> {
            Coordinator coordinator = context.getBean(Coordinator.class);
            coordinator.lock("account").run(Duration.ofSeconds(30), hold -> {});
            assertThat(lines(log, TEMPORARY)).hasSize(uses.indexOf(use));
            use.accept(coordinator);
            use.accept(coordinator);
            assertThat(lines(log, TEMPORARY)).hasSize(uses.indexOf(use) + 1);
          });
    }
  }

  @Test
  void aDataDirectoryAndATestAreQuiet(CapturedOutput log, @TempDir Path directory) {
    for (String setting :
        List.of(
            "cornerstone.embedded.data-dir=" + directory,
            SpringBootTestContextBootstrapper.class.getName() + "=true")) {
      embedded
          .withPropertyValues(setting)
          .run(context -> context.getBean(Coordinator.class).queue("orders", Codec.UTF8));
    }

    assertThat(lines(log, TEMPORARY)).isEmpty();
  }
}
