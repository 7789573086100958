package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces all three instances, with new addresses and empty disks, while they take turns with a
 * lock. The next step waits for nothing but readiness. Instances are started before and after their
 * predecessor stops, in turn.
 */
class RollingReplacementIT {
  @TempDir private Path directory;
  private final Deque<App> apps = new ArrayDeque<>();

  private record App(int port, CompletableFuture<?> ready, Runnable stop, Runnable kill) {}

  private interface Launcher {
    App start(JoinConfig join, int port, Path journal) throws IOException;
  }

  @AfterEach
  void kill() {
    apps.forEach(app -> app.kill().run());
  }

  @Test
  void inThisJvm() throws Exception {
    roll(
        1,
        (join, port, journal) -> {
          final LockingApp app = new LockingApp(join, port, Duration.ofMillis(500), journal);
          return new App(port, app.ready(), app::close, app::kill);
        });
  }

  /** {@code -Dcornerstone.rollings=20} takes several minutes. */
  @Test
  @EnabledIfSystemProperty(named = "cornerstone.rollings", matches = "\\d+")
  void inProcesses() throws Exception {
    roll(Integer.getInteger("cornerstone.rollings"), this::process);
  }

  private App process(JoinConfig join, int port, Path journal) throws IOException {
    final Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                LockingApp.class.getName(),
                String.join(",", join.addresses()),
                Boolean.toString(join.isJoinOnly()),
                Integer.toString(port),
                journal.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    final CompletableFuture<?> ready =
        CompletableFuture.runAsync(
            () -> assertThat(process.inputReader().lines().findFirst()).contains("ready"),
            task -> new Thread(task).start());
    return new App(
        port, ready, () -> end(process), () -> process.destroyForcibly().onExit().join());
  }

  private static void end(Process process) {
    try {
      process.getOutputStream().close();
      assertThat(process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      process.destroyForcibly();
    }
  }

  private void roll(int rounds, Launcher launcher) throws Exception {
    final Path journal = Files.createFile(directory.resolve("journal"));
    final List<Integer> ports = Stream.generate(Ports::free).limit(3).toList();
    for (int port : ports) {
      apps.add(launcher.start(list(ports.stream()), port, journal));
    }
    awaitReady();
    for (int step = 0; step < 3 * rounds; step++) {
      final boolean surges = step % 2 == 0;
      if (!surges) {
        apps.remove().stop().run();
      }
      final JoinConfig join = list(apps.stream().map(App::port)).withJoinOnly(true);
      apps.add(launcher.start(join, Ports.free(), journal));
      awaitReady();
      if (surges) {
        apps.remove().stop().run();
      }
    }
    // The last line may be incomplete.
    final List<String> lines = Files.readString(journal).lines().toList();
    check(lines.subList(0, lines.size() - 1), rounds);
  }

  private void awaitReady() throws Exception {
    for (App app : apps) {
      app.ready().get(2, TimeUnit.MINUTES);
    }
  }

  private static JoinConfig list(Stream<Integer> ports) {
    return JoinConfig.of(ports.map(port -> "127.0.0.1:" + port).toArray(String[]::new));
  }

  /** Holds do not overlap, their tokens rise, and the counter misses none of them. */
  private static void check(List<String> lines, int rounds) {
    assertThat(lines).noneMatch(line -> line.startsWith("failed"));
    final List<String> holds = lines.stream().filter(line -> !line.startsWith("repeated")).toList();
    assertThat(holds).hasSizeGreaterThan(2 * rounds);
    long lastToken = 0;
    long lastMillis = 0;
    long pauseMax = 0;
    for (int i = 0; i + 1 < holds.size(); i += 2) {
      assertThat(holds.get(i)).startsWith("enter ");
      final long token = Long.parseLong(holds.get(i).substring("enter ".length()));
      final String exit = "exit %d %d ".formatted(token, i / 2 + 1);
      assertThat(token).isGreaterThan(lastToken);
      assertThat(holds.get(i + 1)).startsWith(exit);
      final long millis = Long.parseLong(holds.get(i + 1).substring(exit.length()));
      pauseMax = i == 0 ? 0 : Math.max(pauseMax, millis - lastMillis);
      lastToken = token;
      lastMillis = millis;
    }
    System.out.printf(
        "%d rolling replacements: %d holds, %d repeated writes, longest pause %d ms%n",
        rounds, holds.size() / 2, lines.size() - holds.size(), pauseMax);
  }
}
