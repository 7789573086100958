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

/** Checks the launcher's flag for {@code Unsafe} on scripts that act as the JVMs of JEP 471. */
class LauncherUnsafeIT {
  private static final String FLAG = "--sun-misc-unsafe-memory-access=";

  /** Records each start with the options that it would pick up, and prints its arguments. */
  private static final String JAVA =
      """
      #!/bin/sh
      echo "start $JAVA_TOOL_OPTIONS" >> "$0.starts"
      for word; do
        case $word in
          --sun-misc-unsafe-memory-access=REFUSED) echo "not recognized" >&2; exit 1 ;;
          --sun-misc-unsafe-memory-access=IGNORED) echo "Ignoring option $word" >&2 ;;
        esac
      done
      [ "$word" = -version ] || printf '%s\\n' "$@"
      """;

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({
    // version, refused value, ignored value, chosen value, starts of the JVM
    "25,     none,  none,  allow, 1",
    "27.0.1, none,  none,  allow, 1",
    "28-ea,  none,  none,  allow, 2",
    "29,     allow, none,  warn,  3",
    "29,     none,  allow, warn,  3",
    "33,     none,  *,     '',    3",
    "33,     *,     none,  '',    3"
  })
  void passesTheQuietestValueThatTheJvmAccepts(
      String version, String refused, String ignored, String chosen, int starts)
      throws IOException {
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(java, JAVA.replace("REFUSED", refused).replace("IGNORED", ignored));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");

    CommandResult result =
        RunningCommand.run(
            List.of(System.getProperty("cornerstone.root") + "/bin/cornerstone"),
            Map.of(
                "JAVA_HOME",
                home.toString(),
                "JAVA_TOOL_OPTIONS",
                "-javaagent:agent.jar",
                "CORNERSTONE_JAR",
                Files.createFile(home.resolve("server.jar")).toString(),
                "CORNERSTONE_CACHE",
                "off"),
            "",
            Duration.ofMinutes(1));

    assertThat(result.err()).isEmpty();
    assertThat(result.out().lines().filter(word -> word.startsWith(FLAG)).toList())
        .isEqualTo(chosen.isEmpty() ? List.of() : List.of(FLAG + chosen));
    assertThat(Files.readAllLines(Path.of(java + ".starts")))
        .hasSize(starts)
        .containsOnlyOnce("start -javaagent:agent.jar");
  }
}
