package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A seed gives the same events in JVMs that differ in all that a machine or an IDE can change. */
class SameSeedIT {
  private static final int LAST_SEED = Boolean.getBoolean("cornerstone.long") ? 10 : 2;
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  @TempDir private Path folder;

  /** The second JVM leaves out the first seed, so no state may pass from one run to the next. */
  @Test
  void anotherMachineGivesTheSameEvents() throws Exception {
    List<String> here =
        events(
            "a",
            BusyWorld.class,
            "-Dcornerstone.seeds=1-" + LAST_SEED,
            "-Xmx1g",
            "-Duser.language=en",
            "-Duser.timezone=UTC");
    List<String> there =
        events(
            "a-build-machine-with-a-long-name",
            BusyWorld.StartedByADevelopmentEnvironment.class,
            "-Dcornerstone.seeds=2-" + LAST_SEED,
            "-Xmx200m",
            "-Duser.language=ar", // It has other digits.
            "-Duser.country=EG",
            "-Duser.timezone=Asia/Kathmandu",
            "-XX:ActiveProcessorCount=7",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=3"); // Other identity hashes.

    int second = 1 + here.subList(1, here.size()).indexOf(here.get(0));
    List<String> expected = here.subList(second, here.size());
    assertThat(second).as("the events of the first seed").isGreaterThan(1_000);
    for (int i = 0; i < Math.min(expected.size(), there.size()); i++) {
      assertThat(there.get(i)).as("event %d", i).isEqualTo(expected.get(i));
    }
    assertThat(there.size()).isEqualTo(expected.size());
  }

  private List<String> events(String host, Class<?> main, String... options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(JAVA.toString()));
    command.addAll(List.of(options));
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dstdout.encoding=UTF-8",
            "-Dcornerstone.events",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName()));
    Path events = folder.resolve(host + ".events");
    Path log = folder.resolve(host + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(events.toFile()).redirectError(log.toFile());
    builder.environment().put("HOSTNAME", host);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as("the exit after %s", Files.readString(log)).isZero();
    return Files.readAllLines(events);
  }
}
