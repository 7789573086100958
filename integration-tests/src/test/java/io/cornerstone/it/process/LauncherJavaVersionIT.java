package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the launcher's minimum of Java on scripts that act as JVMs, or as their wrappers. */
class LauncherJavaVersionIT {
  private static final String JAVA =
      """
      #!/bin/sh
      case $* in
        *-version) echo 'openjdk version "%s" 2025-01-21' >&2 ;;
        *) echo started ;;
      esac
      """;

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({"17.0.1, true", "24, true", "1.8.0_402, false", "21.0.6, false"})
  void refusesAnOlderJava(String version, boolean hasReleaseFile) throws IOException {
    CommandResult result = launch(version, hasReleaseFile);
    assertThat(result.err()).contains("is Java " + version, "Java 25 or newer");
    assertThat(result.out()).isEmpty();
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"25, true", "25.0.3, false", "28-ea, false", "unknown, false"})
  void startsEveryOtherJava(String version, boolean hasReleaseFile) throws IOException {
    CommandResult result = launch(version, hasReleaseFile);
    assertThat(result.err()).isEmpty();
    assertThat(result.out()).contains("started");
  }

  private CommandResult launch(String version, boolean hasReleaseFile) throws IOException {
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(java, JAVA.formatted(version));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    if (hasReleaseFile) {
      Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }
    return RunningCommand.run(
        List.of(System.getProperty("cornerstone.root") + "/bin/cornerstone"),
        Map.of(
            "JAVA_HOME", home.toString(),
            "CORNERSTONE_JAR", Files.createFile(home.resolve("server.jar")).toString(),
            "CORNERSTONE_CACHE", "off"),
        "",
        Duration.ofMinutes(1));
  }
}
