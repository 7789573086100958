package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts how often the launcher starts the JVM, on a script that acts as one. */
class LauncherProbeIT {
  private static final String AGENT = "-javaagent:agent.jar";

  /** Records each start with the options that it would pick up, and prints its arguments. */
  private static final String JAVA =
      """
      #!/bin/sh
      echo "options=$JAVA_TOOL_OPTIONS" >> "$0.starts"
      printf '%s\\n' "$@"
      """;

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({"25, true", "27.0.1, true", "28-ea, false", "33, false"})
  void startsAJvmWithAReleaseFileOnce(String version, boolean allowsUnsafe) throws IOException {
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    assertThat(starts(allowsUnsafe)).containsExactly("options=" + AGENT);
  }

  @Test
  void asksAWrapperForItsVersionWithoutTheUsersAgent() throws IOException {
    assertThat(starts(false)).containsExactly("options=", "options=" + AGENT);
  }

  private List<String> starts(boolean allowsUnsafe) throws IOException {
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(java, JAVA);
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));

    CommandResult result =
        RunningCommand.run(
            List.of(System.getProperty("cornerstone.root") + "/bin/cornerstone"),
            Map.of(
                "JAVA_HOME",
                home.toString(),
                "JAVA_TOOL_OPTIONS",
                AGENT,
                "CORNERSTONE_JAR",
                Files.createFile(home.resolve("server.jar")).toString(),
                "CORNERSTONE_CACHE",
                "off"),
            "",
            Duration.ofMinutes(1));

    assertThat(result.err()).isEmpty();
    assertThat(result.out()).contains("server.jar");
    assertThat(result.out().contains("unsafe-memory-access=allow")).isEqualTo(allowsUnsafe);
    return Files.readAllLines(Path.of(java + ".starts"));
  }
}
