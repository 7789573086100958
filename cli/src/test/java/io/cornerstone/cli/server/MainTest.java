package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagState;
import io.cornerstone.cli.settings.ServerFlags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private int run(String... arguments) {
    return Main.run(
        List.of(arguments),
        Map.of(),
        new PrintStream(out, true, UTF_8),
        new PrintStream(err, true, UTF_8));
  }

  @Test
  void printsTheEtcdVersionFirst() {
    assertThat(run("--version")).isEqualTo(ExitCode.OK);
    assertThat(out.toString(UTF_8).lines().toList())
        .startsWith("etcd Version: 3.6.0")
        .element(1)
        .asString()
        .startsWith("Cornerstone Version: ");
    assertThat(err.toString(UTF_8)).isEmpty();
  }

  @Test
  void aRefusedFileShowsTheKeyThatWasIgnored(@TempDir Path directory) throws IOException {
    Path file =
        Files.write(
            directory.resolve("etcd.yml"),
            List.of(
                "listen-client-urls: https://127.0.0.1:0",
                "client-transport-security: {auto-tls: false}",
                "auto-tls: true"));
    assertThat(run("--config-file=" + file)).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString(UTF_8).lines())
        .satisfiesExactly(
            warning -> assertThat(warning).contains("'auto-tls' (line 3) is ignored", "line 2"),
            error -> assertThat(error).contains("must be provided"));
  }

  @Test
  void theHelpHasEveryFlagWithItsDefault() {
    assertThat(run("--help")).isEqualTo(ExitCode.OK);
    String help = out.toString(UTF_8);
    for (Flag<?> flag : ServerFlags.table().all()) {
      if (flag.state() != FlagState.FORGOTTEN) {
        assertThat(help).contains("  --" + flag.name() + " '" + flag.defaultText() + "'\n");
      }
    }
    for (Flag.Group group : Flag.Group.values()) {
      assertThat(help).contains("\n" + group.title() + ":\n");
    }
    assertThat(err.toString(UTF_8)).isEmpty();
  }

  @Test
  void reportsAnInvalidValueInASingleLine() {
    assertThat(run("--log-level=loud")).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString(UTF_8).lines())
        .containsExactly(
            "cornerstone-server: invalid value \"loud\" for flag --log-level:"
                + " must be one of debug, info, warn, error, panic, fatal");
    assertThat(out.toString(UTF_8)).isEmpty();
  }

  @Test
  void reportsContradictingFlagsInASingleLine() {
    assertThat(run("--election-timeout=10")).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString(UTF_8).lines()).hasSize(1);
  }

  @Test
  void aCommandLineThatCannotBeReadHasItsOwnExitCode() {
    assertThat(run("--nope")).isEqualTo(ExitCode.USAGE);
    assertThat(run("--snapshot-count=many")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString(UTF_8).lines()).hasSize(2);
  }
}
