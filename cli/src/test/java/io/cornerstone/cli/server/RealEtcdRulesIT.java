package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.server.RealEtcdStart.Input;
import io.cornerstone.cli.settings.OtherFlags;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts etcd and our server with the same flags, variables and files: both must start, or both
 * must fail with the same exit code. Covers flags that etcd 3.4 and 3.6 treat alike.
 */
@Timeout(value = 60, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RealEtcdRulesIT {
  @TempDir private Path directory;

  /** Returns {@link RealEtcdStart#RUNS} or the exit code of our server. */
  private static int ours(Input input) {
    try {
      FlagValues values =
          CommandLine.read(ServerFlags.table(), input.arguments(), input.environment());
      if (values.get(OtherFlags.HELP) || values.get(OtherFlags.VERSION)) {
        return ExitCode.OK;
      }
      ServerSettings.toConfig(values);
      return RealEtcdStart.RUNS;
    } catch (BadUsageException e) {
      return e.exitCode();
    }
  }

  private void compare(Input input, int expected) throws IOException {
    assertThat(ours(input)).as("ours: %s", input).isEqualTo(expected);
    // A complete start of etcd is slow, and only confirms the expectation.
    if (expected != RealEtcdStart.RUNS || Boolean.getBoolean("cornerstone.long")) {
      assertThat(RealEtcdStart.verdict(input)).as("etcd: %s", input).isEqualTo(expected);
    }
  }

  private Input withArguments(String arguments) throws IOException {
    List<String> all = new ArrayList<>(RealEtcdStart.base(directory));
    all.addAll(List.of(arguments.split(" ")));
    return new Input(all, Map.of());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-name default",
        "--name=a --name=default",
        "--pre-vote",
        "--pre-vote=F",
        "--force",
        "--max-retry-attempts=3 --vv",
        "--quota-backend-bytes=-1",
        "--metrics=extensive --auto-compaction-mode=revision --auto-compaction-retention=1000",
        "--grpc-keepalive-min-time=1.5s --grpc-keepalive-interval=0",
        "--snapshot-count=0x10 --",
        "--auth-token=simple,a=b --auth-token-ttl=0 --bcrypt-cost=4",
      })
  void bothStart(String arguments) throws IOException {
    // etcd waits for an election timeout before it serves.
    compare(
        withArguments("--heartbeat-interval=10 --election-timeout=100 " + arguments),
        RealEtcdStart.RUNS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--nope",
        "--Name=a",
        "---name=a",
        "--name",
        "--heartbeat-interval=abc",
        "--heartbeat-interval=-1",
        "--snapshot-count=-1",
        "--snapshot-count=99999999999999999999",
        "--initial-cluster-state=old",
        "--discovery-fallback=never",
        "--v2-deprecation=not-yet",
        "--pre-vote=maybe",
        "--grpc-keepalive-min-time=5",
        "--grpc-keepalive-min-time=5d",
        "--bcrypt-cost=abc",
        "--listen-client-urls=http://127.0.0.1",
        "--listen-client-urls=ftp://127.0.0.1:1",
        "--listen-client-urls=http://127.0.0.1:1/path",
        "--nope --help",
      })
  void bothFailToParse(String arguments) throws IOException {
    compare(withArguments(arguments), ExitCode.USAGE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "extra",
        "-- extra",
        "-",
        "--pre-vote false",
        "--max-retry-attempts 3",
        "--heartbeat-interval=0",
        "--election-timeout=0",
        "--heartbeat-interval=300",
        "--election-timeout=60000",
        "--auto-compaction-mode=daily",
        "--auto-compaction-retention=abc",
        "--auto-compaction-retention=1d",
        "--discovery-srv=example.invalid",
        "--initial-cluster=foo",
        "--initial-cluster=other=http://127.0.0.1:1",
        "--listen-client-urls=http://example.com:1",
        "--listen-client-urls=https://127.0.0.1:1",
        "--cipher-suites=TLS_NOPE",
        "--logger=none",
        "--auth-token=nope",
        "--auth-token=simple,a",
        "--auth-token=jwt,sign-method=RS256,ttl=x",
      })
  void bothRejectTheValue(String arguments) throws IOException {
    compare(withArguments(arguments), ExitCode.FAILED);
  }

  /** etcd 3.7 no longer knows the flag, and so has another exit code. */
  @Test
  void bothRejectDiscoveryBesideAnInitialCluster() throws IOException {
    Input input = withArguments("--discovery=http://127.0.0.1:1");
    assertThat(ours(input)).isEqualTo(ExitCode.FAILED);
    assertThat(RealEtcdStart.verdict(input)).isIn(1, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "-h", "--version", "--help --nope", "--version=T"})
  void bothPrintAndExit(String arguments) throws IOException {
    compare(withArguments(arguments), ExitCode.OK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ETCD_NOPE=x runs",
        "ETCD_PRE_VOTE=true runs",
        "ETCD_PRE_VOTE= runs",
        "ETCD_FORCE=x runs",
        "ETCD_PRE_VOTE=maybe fails",
        "ETCD_HEARTBEAT_INTERVAL=abc fails",
        "ETCD_HEARTBEAT_INTERVAL=300 fails",
        "ETCD_INITIAL_CLUSTER_STATE=old fails",
        "ETCD_DATA_DIR=x fails",
      })
  @Tag("long")
  void variables(String test) throws IOException {
    String[] words = test.split("[= ]");
    Input input =
        new Input(
            RealEtcdStart.base(directory), Map.of(words[0], words.length > 2 ? words[1] : ""));
    compare(input, test.endsWith("runs") ? RealEtcdStart.RUNS : ExitCode.FAILED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unknown-key: 1",
        "Name: default",
        "name: default\nname: default",
        "name: ~",
        "pre-vote: yes",
        "heartbeat-interval: 100.0",
        "heartbeat-interval: 0x64",
        "grpc-keepalive-min-time: 5000000000",
        "cors: '*'",
        "client-transport-security: {foo: false}",
        "---\nname: b",
      })
  @Tag("long")
  void bothStartFromFile(String lines) throws IOException {
    compare(withFile(lines), RealEtcdStart.RUNS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name: x",
        "name: 5",
        "heartbeat-interval: 100.5",
        "heartbeat-interval: 0",
        "heartbeat-interval: -1",
        "client-transport-security: a",
        "initial-cluster-state: old",
        "a: [b",
        "[a]",
      })
  void neitherStartsFromFile(String lines) throws IOException {
    compare(withFile(lines), ExitCode.FAILED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--name=other --heartbeat-interval=0", "--force"})
  void bothIgnoreFlagsBesideAFile(String arguments) throws IOException {
    Input input = withFile("name: default");
    List<String> all = new ArrayList<>(input.arguments());
    all.addAll(List.of(arguments.split(" ")));
    compare(new Input(all, Map.of("ETCD_NAME", "another")), RealEtcdStart.RUNS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "heartbeat-interval: '100'",
        "pre-vote: 'true'",
        "pre-vote: 1",
        "grpc-keepalive-min-time: 5s",
        "log-outputs: stderr"
      })
  void onlyOursTakesTheSyntaxOfFlagsInAFile(String lines) throws IOException {
    assertOnlyOursStarts(withFile(lines));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "default"})
  void onlyOursTakesAnEmptyOrEqualVariableBesideItsFlag(String value) throws IOException {
    assertOnlyOursStarts(
        new Input(withArguments("--name=default").arguments(), Map.of("ETCD_NAME", value)));
  }

  private static void assertOnlyOursStarts(Input input) throws IOException {
    assertThat(ours(input)).isEqualTo(RealEtcdStart.RUNS);
    assertThat(RealEtcdStart.verdict(input)).isEqualTo(ExitCode.FAILED);
  }

  private Input withFile(String lines) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String flag : RealEtcdStart.base(directory)) {
      String[] parts = flag.substring(2).split("=", 2);
      String value = parts[0].equals("log-outputs") ? "[" + parts[1] + "]" : parts[1];
      text.append(parts[0]).append(": ").append(value).append('\n');
    }
    Path file = Files.writeString(directory.resolve("etcd.yml"), text + lines + "\n");
    return new Input(List.of("--config-file=" + file), Map.of());
  }
}
