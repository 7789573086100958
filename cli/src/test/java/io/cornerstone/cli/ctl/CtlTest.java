package io.cornerstone.cli.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.run.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Command lines that need no server. */
class CtlTest {
  private static final String COMMANDS =
      "get put del txn watch lease compaction lock elect member endpoint alarm defrag snapshot"
          + " move-leader downgrade auth user role check make-mirror import-zookeeper migrate-v2"
          + " completion version";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void helpListsEveryCommand() {
    assertThat(run(Map.of(), "--help")).isZero();
    for (String command : COMMANDS.split(" ")) {
      assertThat(out.toString(UTF_8)).containsPattern("(?m)^  " + command + "[ ,]");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"get a", "get a --insecure-transport=false", "endpoint health"})
  void saysToRemoveTheBracketsAroundEndpoints(String line) {
    Map<String, String> variables = Map.of("ETCDCTL_ENDPOINTS", "[127.0.0.1:1, 127.0.0.1:2]");
    assertThat(run(variables, line.split(" "))).isNotZero();
    assertThat(err.toString(UTF_8)).contains("remove the brackets");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lease", "lease --help", "help lease"})
  void helpOfAGroupListsItsCommands(String line) {
    assertThat(run(Map.of(), line.split(" "))).isZero();
    assertThat(out.toString(UTF_8))
        .contains("Usage: ctl lease", "grant", "revoke", "timetolive", "keep-alive", "--endpoints");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nonsense", "lease nonsense", "get a --foo", "get a -q", "get a --rev=x"})
  void badUsageIsOneErrorAndAHint(String line) {
    assertThat(run(Map.of(), line.split(" "))).isEqualTo(1);
    assertThat(err.toString(UTF_8).lines()).hasSize(2).first().asString().startsWith("Error: ");
    assertThat(out.toString(UTF_8)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get a --token=%s",
        "get a -t%s",
        "%s",
        "get a --token-file=%s",
        "get a --rev=%s",
        "get a --auth-jwt-token=%s\u00e4",
        "get a --auth-jwt-token=%s --user=a:b",
        "get a --endpoints=ftp://%s"
      })
  void noErrorContainsAToken(String line) {
    String token = "eyJhbGciOiJIUzI1NiJ9.eyJ1c2VybmFtZSI6ImFubmEifQ.c2lnbmF0dXJl";
    assertThat(run(Map.of(), line.formatted(token).split(" "))).isNotZero();
    assertThat(err.toString(UTF_8)).startsWith("Error: ").doesNotContain("eyJ", "c2lnbmF0dXJl");
  }

  @ParameterizedTest
  @CsvSource({
    "snapshot restore a.db, restore",
    "snapshot restore a.db --data-dir b --name=c, restore",
    "snapshot --data-dir b restore a.db, restore",
    "--data-dir=b snapshot restore a.db, restore",
    "--user root -w table snapshot status a.db, status"
  })
  void namesTheCommandForSnapshotFiles(String line, String command) {
    assertThat(run(Map.of(), line.split(" "))).isEqualTo(1);
    assertThat(err.toString(UTF_8)).contains("use \"cornerstone utl snapshot " + command + "\"");
  }

  @Test
  void rejectsAnOptionThatItsVariableSetsToo() {
    assertThat(run(Map.of("ETCDCTL_ENDPOINTS", "a:1"), "get", "a", "--endpoints=b:1")).isEqualTo(1);
    assertThat(err.toString(UTF_8))
        .startsWith("Error: conflicting environment variable \"ETCDCTL_ENDPOINTS\"");
  }

  @Test
  void variablesSetOnlyGlobalOptions() {
    assertThat(run(Map.of("ETCDCTL_WRITE_OUT", "nonsense"), "get", "a")).isEqualTo(4);
    assertThat(err.toString(UTF_8)).isEqualTo("Error: unsupported output format\n");
    assertThat(run(Map.of("ETCDCTL_REV", "x"), "get")).isEqualTo(128);
  }

  @Test
  void rejectsAnUnsupportedFormatBeforeAnyChange() {
    // The endpoint does not exist, so a request would end with another exit code.
    assertThat(run(Map.of(), "put", "a", "b", "-w", "table", "--endpoints=127.0.0.1:1"))
        .isEqualTo(4);
    assertThat(err.toString(UTF_8)).isEqualTo("Error: table not supported as output format\n");
  }

  @Test
  void reportsThatItCannotConnect() {
    assertThat(run(Map.of(), "--endpoints=127.0.0.1:1", "--command-timeout=200ms", "get", "a"))
        .isEqualTo(1);
    assertThat(err.toString(UTF_8)).startsWith("Error: context deadline exceeded");
  }

  @Test
  void completionIsAScript() {
    assertThat(run(Map.of(), "completion", "bash", "--name=ctl")).isZero();
    assertThat(out.toString(UTF_8)).startsWith("#!/usr/bin/env bash").contains("keep-alive");
    assertThat(run(Map.of(), "completion", "fish")).isEqualTo(128);
  }

  private int run(Map<String, String> variables, String... arguments) {
    return Ctl.run(
        List.of(arguments),
        Console.of(
            new ByteArrayInputStream(new byte[0]),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            variables));
  }
}
