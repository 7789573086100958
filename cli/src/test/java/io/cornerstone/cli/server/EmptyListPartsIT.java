package io.cornerstone.cli.server;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagType;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.server.RealEtcdStart.Input;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.server.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Passes each list with empty parts to our server and to etcd 3.7, from each source. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EmptyListPartsIT {
  private enum Starts {
    BOTH,
    ONLY_OURS,
    NEITHER
  }

  private enum Source {
    FLAG,
    VARIABLE,
    FILE
  }

  /** In a value, words in capitals stand for URLs. */
  private record Row(String flag, String value, Starts starts) {}

  private static final List<Row> TABLE =
      List.of(
          new Row("initial-cluster", "default=PEER,", Starts.BOTH),
          new Row("initial-cluster", ",,default=PEER,,", Starts.BOTH),
          new Row("initial-cluster", "default=PEER, ,", Starts.ONLY_OURS),
          new Row("initial-cluster", ",", Starts.NEITHER),
          new Row("feature-gates", ",InitialCorruptCheck=true,,AllBeta=false,", Starts.BOTH),
          new Row("host-whitelist", ",a.example,,b.example,", Starts.BOTH),
          new Row("client-cert-allowed-hostname", ",a.example,,b.example,", Starts.BOTH),
          new Row("peer-cert-allowed-hostname", ",a.example,,b.example,", Starts.BOTH),
          new Row("peer-cert-allowed-cn", ",a,,b,", Starts.BOTH),
          new Row("discovery-endpoints", ",EXTRA,", Starts.ONLY_OURS),
          new Row("cors", "http://a.example:80,", Starts.ONLY_OURS),
          new Row("cipher-suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,", Starts.ONLY_OURS),
          new Row("log-outputs", "stderr,", Starts.ONLY_OURS),
          new Row("auth-token", "simple,", Starts.NEITHER),
          new Row("listen-client-urls", "CLIENT,", Starts.NEITHER),
          new Row("advertise-client-urls", "CLIENT,", Starts.NEITHER),
          new Row("listen-peer-urls", "PEER,", Starts.NEITHER),
          new Row("initial-advertise-peer-urls", "PEER,", Starts.NEITHER),
          new Row("listen-client-http-urls", "EXTRA,", Starts.NEITHER),
          new Row("listen-metrics-urls", "EXTRA,", Starts.NEITHER));

  /** The lines of a file for the flags that are in a section. */
  private static final Map<String, String> LINES =
      Map.of(
          "client-cert-allowed-hostname", "client-transport-security: {allowed-hostname: %s}",
          "peer-cert-allowed-hostname", "peer-transport-security: {allowed-hostname: %s}",
          "peer-cert-allowed-cn", "peer-transport-security: {allowed-cn: %s}",
          "discovery-endpoints", "discovery-config: {token: t, client: {endpoints: %s}}");

  private static String etcdVersion;

  @TempDir private Path directory;

  @BeforeAll
  static void findEtcd() throws IOException {
    etcdVersion = RealEtcdStart.version();
  }

  static Stream<Arguments> cases() {
    return TABLE.stream()
        .flatMap(row -> Stream.of(Source.values()).map(source -> Arguments.of(row, source)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void cornerstone(Row row, Source source) throws IOException {
    Input input = input(row, source);
    if (row.starts == Starts.NEITHER) {
      assertThatThrownBy(() -> read(input)).isInstanceOf(BadUsageException.class);
      return;
    }
    FlagValues values = read(input);
    Flag<?> flag = flag(row.flag);
    String given = requireNonNull(values.given().get(row.flag)).text();
    String tidy = Stream.of(given.split(",")).filter(part -> !part.isBlank()).collect(joining(","));
    assertThat(given).isNotEqualTo(tidy);
    assertThat(values.get(flag)).isEqualTo(flag.type().parser().parse(tidy));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void etcd(Row row, Source source) throws IOException {
    assumeTrue(etcdVersion.contains("etcd Version: 3.7."), "needs etcd 3.7 on the PATH");
    boolean starts = RealEtcdStart.verdict(input(row, source)) == RealEtcdStart.RUNS;
    assertThat(starts).isEqualTo(row.starts == Starts.BOTH);
  }

  @Test
  void theTableHasEveryList() {
    List<FlagType<?>> types =
        List.of(
            FlagType.MEMBERS,
            FlagType.WORDS,
            FlagType.LIST,
            FlagType.URLS,
            FlagType.LISTEN_URLS,
            FlagType.CLIENT_URLS,
            FlagType.CLIENT_LISTEN_URLS,
            FlagType.EXTRA_LISTEN_URLS);
    assertThat(ServerFlags.table().all())
        .filteredOn(flag -> types.contains(flag.type()))
        .extracting(Flag::name)
        .isNotEmpty()
        .isSubsetOf(TABLE.stream().map(Row::flag).toList());
  }

  private static FlagValues read(Input input) {
    FlagValues values =
        CommandLine.read(ServerFlags.table(), input.arguments(), input.environment());
    ServerSettings.toConfig(values);
    return values;
  }

  private static Flag<?> flag(String name) {
    return requireNonNull(ServerFlags.table().find(name));
  }

  private Input input(Row row, Source source) throws IOException {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String argument : RealEtcdStart.base(directory)) {
      String[] parts = argument.substring(2).split("=", 2);
      settings.put(parts[0], parts[1]);
    }
    settings.put("heartbeat-interval", "10"); // etcd waits for an election before it serves.
    settings.put("election-timeout", "100");
    settings.put(
        row.flag,
        row.value
            .replace("PEER", requireNonNull(settings.get("listen-peer-urls")))
            .replace("CLIENT", requireNonNull(settings.get("listen-client-urls")))
            .replace("EXTRA", "http://127.0.0.1:" + FreePorts.one()));
    if (row.flag.equals("discovery-endpoints")) {
      settings.remove("initial-cluster");
      settings.put("discovery-token", "t");
    }
    return source == Source.FILE ? inFile(settings) : inArguments(settings, row.flag, source);
  }

  private static Input inArguments(Map<String, String> settings, String list, Source source) {
    Map<String, String> variables = new LinkedHashMap<>();
    List<String> arguments = new ArrayList<>();
    settings.forEach((name, value) -> {
      if (source == Source.VARIABLE && name.equals(list)) {
        variables.put(flag(name).variable(), value);
      } else {
        arguments.add("--" + name + "=" + value);
      }
    });
    return new Input(arguments, variables);
  }

  private Input inFile(Map<String, String> settings) throws IOException {
    List<String> lines = new ArrayList<>();
    settings.forEach((name, value) ->
        lines.add(LINES.getOrDefault(name, name + ": %s").replace("%s", yaml(flag(name), value))));
    Path file = Files.write(directory.resolve("etcd.yml"), lines);
    return new Input(List.of("--config-file=" + file), Map.of());
  }

  private static String yaml(Flag<?> flag, String value) {
    return switch (flag.type().form()) {
      case NUMBER -> value;
      case LIST -> "['" + value.replace(",", "', '") + "']";
      default -> "'" + value + "'";
    };
  }
}
