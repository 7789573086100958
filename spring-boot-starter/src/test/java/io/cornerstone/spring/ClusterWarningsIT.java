package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The log tells when the coordinator's cluster is probably not the one that was meant. */
@ExtendWith(OutputCaptureExtension.class)
class ClusterWarningsIT {
  private static final String TEMPORARY = "cornerstone.embedded.data-dir";

  private final ApplicationContextRunner runner =
      Contexts.bare().withPropertyValues("cornerstone.close-timeout=200ms");
  private final ApplicationContextRunner embedded =
      runner.withPropertyValues(
          "cornerstone.embedded.enabled=true", "cornerstone.embedded.voters=1");

  private static List<String> lines(CapturedOutput log, String text) {
    return log.getAll().lines().filter(line -> line.contains(text)).toList();
  }

  @Test
  void lastingDataInATemporaryDirectoryGetsOneWarning(CapturedOutput log) {
    List<ThrowingConsumer<Coordinator>> uses =
        List.of(
            each -> each.queue("orders", Codec.UTF8),
            each -> each.timers("reminders", Codec.UTF8),
            each -> each.once("migration", hold -> {}));
    for (ThrowingConsumer<Coordinator> use : uses) {
      embedded.run(context -> {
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
