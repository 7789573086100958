package io.cornerstone.cli.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ConfigFile;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.settings.ClusterFlags;
import io.cornerstone.cli.settings.DiscoverySettings;
import io.cornerstone.cli.settings.LogFlags;
import io.cornerstone.cli.settings.MaintenanceFlags;
import io.cornerstone.cli.settings.MemberFlags;
import io.cornerstone.cli.settings.SecurityFlags;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.cli.settings.TlsSettings;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.TlsIdentity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
  @TempDir private Path directory;

  private static FlagValues parse(String text) {
    return ConfigFile.parse(ServerFlags.table(), text);
  }

  private FlagValues readFile(String text, Map<String, String> environment, String... arguments)
      throws IOException {
    Path file = Files.writeString(directory.resolve("etcd.yml"), text);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--config-file=" + file);
    return CommandLine.read(ServerFlags.table(), all, environment);
  }

  @Test
  void readsEveryTypeOfValue() {
    FlagValues values =
        parse(
            """
            # A comment.
            name: a
            heartbeat-interval: 50
            pre-vote: false
            grpc-keepalive-min-time: 7000000000
            listen-client-urls: http://127.0.0.1:1,http://127.0.0.1:2
            log-outputs: [stderr, /var/log/etcd.log]
            auto-compaction-retention: "5"
            host-whitelist: 'a,b'
            """);
    assertThat(values.get(MemberFlags.NAME)).isEqualTo("a");
    assertThat(values.get(MemberFlags.HEARTBEAT_INTERVAL)).isEqualTo(50);
    assertThat(values.get(ClusterFlags.PRE_VOTE)).isFalse();
    assertThat(values.get(MemberFlags.GRPC_KEEPALIVE_MIN_TIME)).isEqualTo(Duration.ofSeconds(7));
    assertThat(values.get(MemberFlags.LISTEN_CLIENT_URLS))
        .containsExactly(URI.create("http://127.0.0.1:1"), URI.create("http://127.0.0.1:2"));
    assertThat(values.get(LogFlags.LOG_OUTPUTS)).containsExactly("stderr", "/var/log/etcd.log");
    assertThat(values.get(MaintenanceFlags.AUTO_COMPACTION_RETENTION)).isEqualTo("5");
    assertThat(values.get(SecurityFlags.HOST_WHITELIST)).containsExactly("a", "b");
    assertThat(values.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          watch-progress-notify-interval | 7m | 7m
          watch-progress-notify-interval | "1h30m" | 90m
          watch-progress-notify-interval | 600 | 600ns
          snapshot-count | "100" | 100
          auto-compaction-retention | 1 | 1
          name | 007 | 007
          name | no | no
          pre-vote | "false" | false
          pre-vote | 0 | false
          log-outputs | stderr, a.log | stderr,a.log
          peer-cert-allowed-cn | [1, 2] | 1,2
          """)
  void acceptsTheSyntaxOfTheFlag(String name, String inFile, String argument) {
    Flag<?> flag = requireNonNull(ServerFlags.table().find(name));
    Object expected =
        CommandLine.read(ServerFlags.table(), List.of("--" + name + "=" + argument), Map.of())
            .get(flag);
    Object actual = parse(name + ": " + inFile).get(flag);
    assertThat(actual).isEqualTo(expected);
  }

  @Test
  void readsJson() {
    FlagValues values = parse("{\"name\": \"a\", \"pre-vote\": false, \"snapshot-count\": 7}");
    assertThat(values.get(MemberFlags.NAME)).isEqualTo("a");
    assertThat(values.get(ClusterFlags.PRE_VOTE)).isFalse();
    assertThat(values.get(MemberFlags.SNAPSHOT_COUNT)).isEqualTo(7);
  }

  @Test
  void readsSections() {
    FlagValues values =
        parse(
            """
            socket-options:
              reuse-port: true
            discovery-config:
              token: t
              client:
                endpoints: [h:1, h:2]
                dial-timeout: 3000000000
                auth: {username: u, password: p}
            client-transport-security:
              cert-file: ''
              client-cert-auth: false
            """);
    assertThat(values.get(MemberFlags.SOCKET_REUSE_PORT)).isTrue();
    assertThat(DiscoverySettings.of(values).endpoints()).containsExactly("h:1", "h:2");
    assertThat(DiscoverySettings.of(values).token()).isEqualTo("t");
    assertThat(DiscoverySettings.of(values).dialTimeout()).isEqualTo(Duration.ofSeconds(3));
    assertThat(DiscoverySettings.of(values).user()).isEqualTo("u");
  }

  @Test
  void readsTlsSettings() {
    FlagValues values =
        parse(
            """
            listen-peer-urls: https://127.0.0.1:1
            tls-min-version: TLS1.3
            peer-crl-file: a.crl
            peer-transport-security:
              cert-file: a.crt
              key-file: a.key
              allowed-cn: [b, c]
            """);
    TlsConfig tls = TlsSettings.peers(values);
    assertThat(tls.identity()).contains(new TlsIdentity.Files(Path.of("a.crt"), Path.of("a.key")));
    assertThat(tls.allowedNames()).containsExactlyInAnyOrder("b", "c");
    assertThat(tls.protocols()).containsExactly("TLSv1.3");
    assertThat(tls.revocationList()).contains(Path.of("a.crl"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "\n", "---\n", "# nothing\n", "~", "null", "name:\n", "name: ~\n", "{}"})
  void missingValuesHaveTheirDefaults(String text) {
    assertThat(parse(text).given()).isEmpty();
    assertThat(parse(text).get(MemberFlags.NAME)).isEqualTo("default");
  }

  @ParameterizedTest
  @CsvSource({"yes,true", "on,true", "True,true", "y,true", "no,false", "OFF,false", "n,false"})
  void readsBooleansOfYaml11(String word, boolean expected) {
    assertThat(parse("pre-vote: " + word).get(ClusterFlags.PRE_VOTE)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"100,100", "1_000,1000", "0x10,16", "010,8", "0b101,5", "1e3,1000", "100.0,100"})
  void readsNumbersOfYaml11(String text, long expected) {
    assertThat(parse("snapshot-count: " + text).get(MemberFlags.SNAPSHOT_COUNT))
        .isEqualTo(expected);
  }

  @Test
  void aBlockGetsNoLineBreakThatTheFileLacks() {
    assertThat(parse("data-dir: >\n  data").get(MemberFlags.DATA_DIR)).isEqualTo("data");
  }

  @Test
  void keysAreCaseInsensitiveAndTheLastOneCounts() {
    assertThat(parse("Name: a\nname: b\n").get(MemberFlags.NAME)).isEqualTo("b");
  }

  @Test
  void anUnknownKeyOnlyWarns() {
    assertThat(parse("nope: secret\nforce: true\ndebug: true\nname: a\n").warnings())
        .containsExactly(
            "key 'nope' (line 1) is unknown: ignored",
            "key 'force' (line 2) is unknown: ignored",
            "key 'debug' (line 3) is unknown: ignored");
  }

  @Test
  void theFirstDocumentCounts() {
    assertThat(parse("name: a\n---\nname: b\n").get(MemberFlags.NAME)).isEqualTo("a");
  }

  @Test
  void acceptsDeprecatedNames() {
    assertThat(
            parse("experimental-snapshot-catch-up-entries: 9")
                .get(MemberFlags.SNAPSHOT_CATCHUP_ENTRIES))
        .isEqualTo(9);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "name: [a] | must be a text",
        "name: {a: b} | must be a text",
        "pre-vote: \"\" | key 'pre-vote' (line 1): must be true or false",
        "pre-vote: 2 | must be true or false",
        "pre-vote: [true] | must be true or false",
        "heartbeat-interval: \"\" | must be a whole number",
        "heartbeat-interval: \"1\\n\" | must be a whole number",
        "heartbeat-interval: 100ms | must be a whole number",
        "heartbeat-interval: 100.5 | must be a whole number",
        "heartbeat-interval: -1 | at least 0",
        "heartbeat-interval: 99999999999999999999 | must be a whole number",
        "grpc-keepalive-min-time: \"\" | must be a duration",
        "grpc-keepalive-min-time: \"5\" | must be a duration like",
        "grpc-keepalive-min-time: 1.5 | must be a duration like",
        "grpc-keepalive-min-time: -1 | must be a duration",
        "log-outputs: {a: b} | must be a list",
        "peer-cert-allowed-cn: \"\" | must be a list",
        "initial-cluster-state: old | must be one of new, existing",
        "listen-client-urls: http://h | URL has no port",
        "version: true | key 'version' (line 1) cannot be set in a configuration file",
        "raft-read-timeout: 1 | cannot be set in a configuration file",
        "config-file: a | cannot be set in a configuration file",
        "client-transport-security: a | must be a section with keys",
        "[a] | must consist of keys and values",
        "foo | must consist of keys and values",
        "a: [b | invalid YAML at line 1, column 6",
        "'\t: x' | configuration file",
      })
  void reportsErrorsInASingleLine(String text, String message) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOfSatisfying(
            BadUsageException.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.FAILED))
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }

  @Test
  void deepNestingIsRefused() {
    assertThatThrownBy(() -> parse("a: " + "[".repeat(100_000)))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining("nested too deep");
  }

  @Test
  void aFileReplacesFlagsAndVariables() throws IOException {
    FlagValues values =
        readFile("name: a", Map.of("ETCD_NAME", "b", "ETCD_NOPE", "x"), "--name=c", "--force");
    assertThat(values.get(MemberFlags.NAME)).isEqualTo("a");
    assertThat(values.isFromFile()).isTrue();
    assertThat(values.warnings()).isEmpty();
  }

  @Test
  void rejectsUnknownFlagsEvenWithAFile() {
    assertThatThrownBy(() -> readFile("name: a", Map.of(), "--nope"))
        .isInstanceOfSatisfying(
            BadUsageException.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.USAGE));
  }

  @Test
  void readsTheFileNamedByTheVariable() throws IOException {
    Path file = Files.writeString(directory.resolve("etcd.json"), "{\"name\":\"a\"}");
    FlagValues values =
        CommandLine.read(
            ServerFlags.table(), List.of(), Map.of("ETCD_CONFIG_FILE", file.toString()));
    assertThat(values.get(MemberFlags.NAME)).isEqualTo("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", " \t\r\n", "\uFEFF"})
  void refusesABlankFile(String text) {
    assertThatThrownBy(() -> readFile(text, Map.of(), "--data-dir=data"))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContainingAll("etcd.yml", "is blank", "# defaults");
  }

  @ParameterizedTest
  @ValueSource(strings = {"# defaults", "{}"})
  void aFileCanAskForTheDefaults(String text) throws IOException {
    assertThat(readFile(text, Map.of()).given()).isEmpty();
  }

  @Test
  void reportsAFileThatCannotBeRead() {
    assertThatThrownBy(() ->
            CommandLine.read(ServerFlags.table(), List.of("--config-file=/nope.yml"), Map.of()))
        .hasMessage("open /nope.yml: no such file or directory");
    assertThatThrownBy(() ->
            CommandLine.read(ServerFlags.table(), List.of("--config-file=" + directory), Map.of()))
        .isInstanceOf(BadUsageException.class)
        .hasMessageStartingWith("configuration file " + directory);
  }

  @Test
  void listenersInAFileNeedNoAdvertisedUrls() {
    FlagValues values = parse("listen-client-urls: http://127.0.0.1:1");
    assertThat(ServerSettings.toConfig(values).listeners().advertisedClientUrls())
        .containsExactly(URI.create("http://localhost:2379"));
  }
}
