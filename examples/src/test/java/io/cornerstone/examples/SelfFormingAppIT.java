package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example as its comment describes it: three processes with the same argument. */
class SelfFormingAppIT {
  private final List<Process> processes = new ArrayList<>();
  private final BlockingQueue<Process> leaders = new LinkedBlockingQueue<>();

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void electsALeaderAndSurvivesItsEnd(@TempDir Path directory) throws Exception {
    String addresses =
        Stream.generate(() -> "127.0.0.1:" + Ports.free())
            .limit(3)
            .collect(Collectors.joining(","));
    for (int i = 0; i < 3; i++) {
      start(addresses, directory);
    }

    Process first = nextLeader();
    assertThat(leaders).isEmpty();
    if (Boolean.getBoolean("cornerstone.long")) {
      first.destroyForcibly(); // The successor waits for the TTL of its session.
    } else {
      first.toHandle().destroy();
    }

    assertThat(nextLeader()).isNotSameAs(first);
  }

  private Process nextLeader() throws InterruptedException {
    return Objects.requireNonNull(leaders.poll(2, TimeUnit.MINUTES), "no process leads");
  }

  private void start(String addresses, Path directory) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                SelfFormingApp.class.getName(),
                addresses)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    processes.add(process);
    new Thread(
            () -> {
              if (process.inputReader().lines().anyMatch("leading"::equals)) {
                leaders.add(process);
              }
            })
        .start();
  }
}
