package io.cornerstone.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the output of {@link RaisedLogLevel} for its secrets. */
@Timeout(120)
class FrameLogIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void secretsStayOutOfTheLogInBothModes(boolean waitsForDebug) throws Exception {
    final String log = run("-D" + RaisedLogLevel.WAITS_FOR_DEBUG + "=" + waitsForDebug);

    assertThat(linesWith(RaisedLogLevel.SECRET, log)).isEmpty();
    assertThat(linesWith(RaisedLogLevel.OF_APPLICATION, log))
        .as("the application's own channel keeps its log")
        .isNotEmpty()
        .allMatch(line -> line.contains("OUTBOUND DATA"));
  }

  @Test
  @EnabledForJreRange(minVersion = 26)
  void aRefusalIsLoggedOnceWithTheFlagAndOnlyAtLevelDebug() throws Exception {
    final String log = run("--illegal-final-field-mutation=deny");

    assertThat(log.lines().filter(line -> line.contains("cannot turn off gRPC's log of frames")))
        .singleElement()
        .asString()
        .contains("--enable-final-field-mutation=ALL-UNNAMED");
    assertThat(log.substring(0, log.indexOf(RaisedLogLevel.RAISING))).doesNotContain("cannot turn");
  }

  @Test
  @EnabledForJreRange(minVersion = 26)
  void thatFlagKeepsSecretsOutOfTheLog() throws Exception {
    final String log =
        run("--illegal-final-field-mutation=deny", "--enable-final-field-mutation=ALL-UNNAMED");

    assertThat(linesWith(RaisedLogLevel.SECRET, log)).isEmpty();
    assertThat(log).doesNotContain("cannot turn off");
  }

  /** Headers are logged as text, and data in hexadecimal. */
  private static List<String> linesWith(String text, String log) {
    final String hex = HexFormat.of().formatHex(text.getBytes(UTF_8));
    return log.lines().filter(line -> line.contains(text) || line.contains(hex)).toList();
  }

  private String run(String... flags) throws Exception {
    final List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(flags));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(RaisedLogLevel.class.getName(), directory.toString()));
    final Path output = directory.resolve("output");
    final Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      final int exitCode = process.waitFor();
      final String log = Files.readString(output);
      assertThat(exitCode).as(log).isZero();
      return log;
    } finally {
      process.destroyForcibly();
    }
  }
}
