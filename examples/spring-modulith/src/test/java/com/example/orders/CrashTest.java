package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.spring.QueueListeners;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Each committed order reaches the queue once, through crashes and an outage. */
@ExtendWith(OutputCaptureExtension.class)
class CrashTest {
  private static final int KILLED = 137;

  private final TestNamespace keys = TestNamespace.open();
  private final FaultProxy network = FaultProxy.before(keys.endpoints().getFirst());
  private final Coordinator observer = Coordinator.of(keys.newClient());
  @TempDir Path folder;

  @AfterEach
  void close() {
    observer.close();
    network.close();
    keys.close();
  }

  @Test
  void anOrderSurvivesAKillBeforeItsPutAndIsNotDoubledByOneAfterIt() throws Exception {
    runUntilKilled("before-put");
    assertThat(waiting()).isZero();

    runUntilKilled("after-put");
    assertThat(waiting()).isOne();

    try (ConfigurableApplicationContext app = start(arguments())) {
      until(() -> count(app, "event_publication") == 0);
      assertThat(waiting()).isOne();

      app.getBean(QueueListeners.class).resume("shipping");
      until(() -> count(app, "orders where shipped") == 1);
    }
  }

  @Test
  void anOrderSurvivesAnOutageAndOneThatIsRolledBackIsNeverPut(CapturedOutput log) {
    try (ConfigurableApplicationContext app = start(arguments())) {
      network.refuse();
      network.cut();
      app.getBean(TransactionTemplate.class)
          .executeWithoutResult(transaction -> {
            app.getBean(Orders.class).accept(1);
            transaction.setRollbackOnly();
          });
      app.getBean(Orders.class).accept(2);
      until(() -> log.getAll().contains("no item was put"));
      assertThat(count(app, "event_publication")).isOne();

      network.heal();
      until(() -> count(app, "event_publication") == 0);
      assertThat(waiting()).isOne();
    }
  }

  private String[] arguments() {
    return new String[] {
      "--cornerstone.endpoints=" + network.endpoint(),
      "--cornerstone.key-prefix=" + keys.prefix(),
      "--cornerstone.session-ttl=4s",
      "--orders.database=" + folder.resolve("orders"),
      "--orders.resubmit-after=1s"
    };
  }

  private void runUntilKilled(String moment) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dkill=" + moment));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Killer.class.getName()));
    command.addAll(List.of(arguments()));
    Path log = folder.resolve(moment + ".log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean isKilled = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == KILLED;
      assertThat(isKilled).as(Files.readString(log)).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  private static ConfigurableApplicationContext start(String[] arguments) {
    return SpringApplication.run(new Class<?>[] {Application.class, Paused.class}, arguments);
  }

  private long waiting() {
    return observer.queue("shipping", Codec.UTF8).async().counts().join().waiting();
  }

  private static int count(ConfigurableApplicationContext app, String rows) {
    return app.getBean(JdbcTemplate.class)
        .queryForObject("select count(*) from " + rows, Integer.class);
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition);
  }

  /** Leaves the items in the queue, so that the test can count them. */
  static class Paused {
    @Bean
    ApplicationRunner pause(QueueListeners listeners) {
      return _ -> listeners.pause("shipping");
    }
  }

  /** Runs the application, and ends the JVM without any cleanup just before or after a put. */
  static class Killer implements WorkInterceptor {
    private static final boolean BEFORE_PUT = "before-put".equals(System.getProperty("kill"));

    static void main(String[] arguments) {
      Class<?>[] sources = {Application.class, Paused.class, Killer.class};
      ConfigurableApplicationContext app = SpringApplication.run(sources, arguments);
      if (BEFORE_PUT) {
        app.getBean(Orders.class).accept(1);
      }
    }

    @Override
    public void intercept(Invocation work) throws Exception {
      work.proceed();
    }

    @Override
    public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
      if (BEFORE_PUT) {
        Runtime.getRuntime().halt(KILLED);
      }
      ended.thenRun(() -> Runtime.getRuntime().halt(KILLED));
      return Optional.empty();
    }
  }
}
