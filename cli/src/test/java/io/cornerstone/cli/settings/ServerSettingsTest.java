package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.HttpConfig;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerSettingsTest {
  private static ServerConfig config(String... arguments) {
    return ServerSettings.toConfig(
        CommandLine.read(ServerFlags.table(), List.of(arguments), Map.of()));
  }

  private static List<URI> urls(String... texts) {
    return List.of(texts).stream().map(URI::create).toList();
  }

  @Test
  void defaultsAreEtcds() {
    ServerConfig config = config();
    assertThat(config.name()).isEqualTo("default");
    assertThat(config.storage().dataDir()).contains(Path.of("default.etcd"));
    assertThat(config.listeners().clientUrls()).isEqualTo(urls("http://localhost:2379"));
    assertThat(config.listeners().advertisedClientUrls()).isEqualTo(urls("http://localhost:2379"));
    assertThat(config.listeners().peerUrls()).isEqualTo(urls("http://localhost:2380"));
    assertThat(config.listeners().advertisedPeerUrls()).isEqualTo(urls("http://localhost:2380"));
    assertThat(config.cluster().initialMembers()).isEmpty();
    assertThat(config.cluster().token()).isEqualTo("etcd-cluster");
    assertThat(config.cluster().joinsExisting()).isFalse();
    assertThat(config.raft().heartbeatInterval()).isEqualTo(Duration.ofMillis(100));
    assertThat(config.raft().electionTimeout()).isEqualTo(Duration.ofSeconds(1));
    assertThat(config.storage().snapshotCount()).isEqualTo(10_000);
    assertThat(config.storage().snapshotCatchUpEntries()).isEqualTo(5_000);
    assertThat(config.storage().quotaBytes()).isEqualTo(2L << 30);
    assertThat(config.limits().requestBytesMax()).isEqualTo(1_572_864);
    assertThat(config.limits().txnOpsMax()).isEqualTo(128);
    assertThat(config.limits().memoryBudgetBytes())
        .isEqualTo((Runtime.getRuntime().maxMemory() - (32 << 20)) / 4 * 3);
  }

  @Test
  void everyFlagReachesTheConfiguration() {
    ServerConfig config =
        config(
            "--name=a",
            "--data-dir=/d/a",
            "--listen-client-urls=http://127.0.0.1:1,http://127.0.0.1:2",
            "--advertise-client-urls=http://h:1",
            "--listen-peer-urls=http://127.0.0.1:3",
            "--initial-advertise-peer-urls=http://h:3",
            "--initial-cluster=a=http://h:3,b=http://i:3",
            "--initial-cluster-state=existing",
            "--initial-cluster-token=t",
            "--heartbeat-interval=10",
            "--election-timeout=50",
            "--snapshot-count=11",
            "--snapshot-catchup-entries=12",
            "--quota-backend-bytes=-1",
            "--memory-budget-bytes=20000000",
            "--max-request-bytes=13",
            "--max-txn-ops=14");
    assertThat(config)
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*settingNames")
        .isEqualTo(
            ServerConfig.DEFAULT
                .withName("a")
                .withListeners(
                    ListenerConfig.DEFAULT
                        .withClientUrls(urls("http://127.0.0.1:1", "http://127.0.0.1:2"))
                        .withAdvertisedClientUrls(urls("http://h:1"))
                        .withPeerUrls(urls("http://127.0.0.1:3"))
                        .withAdvertisedPeerUrls(urls("http://h:3")))
                .withCluster(
                    ClusterConfig.DEFAULT
                        .withInitialMembers(
                            Map.of("a", urls("http://h:3"), "b", urls("http://i:3")))
                        .withJoinsExisting(true)
                        .withToken("t"))
                .withRaft(
                    RaftConfig.DEFAULT.withTiming(Duration.ofMillis(10), Duration.ofMillis(50)))
                .withStorage(
                    StorageConfig.DEFAULT
                        .withDataDir(Path.of("/d/a"))
                        .withSnapshotCount(11)
                        .withSnapshotCatchUpEntries(12)
                        .withQuotaBytes(-1))
                .withLimits(
                    LimitConfig.DEFAULT
                        .withRequestBytesMax(13)
                        .withTxnOpsMax(14)
                        .withMemoryBudgetBytes(20_000_000)));
  }

  @Test
  void theNameIsInTheDefaultDirectory() {
    assertThat(config("--name=a").storage().dataDir()).contains(Path.of("a.etcd"));
  }

  @Test
  void zeroSnapshotCountIsTheDefault() {
    ServerConfig config = config("--snapshot-count=0", "--snapshot-catchup-entries=0");
    assertThat(config.storage().snapshotCount()).isEqualTo(10_000);
    assertThat(config.storage().snapshotCatchUpEntries()).isEqualTo(5_000);
  }

  @Test
  void clientUrlsMustBeAdvertisedWhenListenersAreGiven() {
    assertThatThrownBy(() -> config("--listen-client-urls=http://127.0.0.1:1"))
        .isInstanceOf(BadUsageException.class)
        .hasMessage(
            "--advertise-client-urls is required when --listen-client-urls is set explicitly");
  }

  @Test
  void anElectionTakesAtLeastFiveHeartbeats() {
    assertThat(config("--heartbeat-interval=200").raft().electionTimeout())
        .isEqualTo(Duration.ofSeconds(1));
    assertThatThrownBy(() -> config("--heartbeat-interval=201"))
        .isInstanceOf(BadUsageException.class)
        .hasMessage(
            "--election-timeout[1000ms] should be at least as 5 times as"
                + " --heartbeat-interval[201ms]");
  }

  @Test
  void theOwnNameMustBeInTheCluster() {
    assertThatThrownBy(() -> config("--initial-cluster=a=http://h:1,b=http://i:1"))
        .isInstanceOf(BadUsageException.class)
        .hasMessage(
            "couldn't find local name \"default\" in the initial cluster configuration:"
                + " --name must be one of a, b");
  }

  @Test
  void theOwnUrlsMustBeTheOnesInTheCluster() {
    assertThatThrownBy(() -> config("--initial-cluster=default=http://127.0.0.1:2390"))
        .isInstanceOf(BadUsageException.class)
        .hasMessage(
            "--initial-cluster has http://127.0.0.1:2390 for member default, but"
                + " --initial-advertise-peer-urls is http://localhost:2380; both must be the same");
  }

  @Test
  void aNameAndItsAddressAreTheSameUrl() {
    ServerConfig config = config("--initial-cluster=default=http://127.0.0.1:2380");
    assertThat(config.cluster().initialMembers())
        .isEqualTo(Map.of("default", urls("http://127.0.0.1:2380")));
    assertThat(config.listeners().advertisedPeerUrls()).isEqualTo(urls("http://127.0.0.1:2380"));
  }

  @Test
  void servingFlagsReachTheConfiguration() {
    ServerConfig config =
        config(
            "--listen-client-http-urls=http://127.0.0.1:1",
            "--listen-metrics-urls=http://127.0.0.1:2,unix:///m.sock",
            "--socket-reuse-port",
            "--enable-grpc-gateway=false",
            "--metrics=extensive",
            "--cors=http://a,http://b",
            "--host-whitelist=h",
            "--max-concurrent-streams=3",
            "--grpc-keepalive-min-time=4s",
            "--grpc-keepalive-interval=5s",
            "--grpc-keepalive-timeout=6s",
            "--warning-apply-duration=7ms",
            "--warning-unary-request-duration=8ms");
    assertThat(config.listeners().httpUrls()).isEqualTo(urls("http://127.0.0.1:1"));
    assertThat(config.listeners().metricsUrls())
        .isEqualTo(urls("http://127.0.0.1:2", "unix:///m.sock"));
    assertThat(config.listeners().sharesPorts()).isTrue();
    assertThat(config.http())
        .usingRecursiveComparison()
        .isEqualTo(
            HttpConfig.DEFAULT
                .withJsonGateway(false)
                .withCallDurations(true)
                .withCorsOrigins(Set.of("http://a", "http://b"))
                .withAllowedHosts(Set.of("h")));
    assertThat(config.limits())
        .usingRecursiveComparison()
        .isEqualTo(
            LimitConfig.DEFAULT
                .withMemoryBudgetBytes(config.limits().memoryBudgetBytes())
                .withCallsPerConnectionMax(3)
                .withClientPingIntervalMin(Duration.ofSeconds(4))
                .withPings(Duration.ofSeconds(5), Duration.ofSeconds(6))
                .withSlowApplyThreshold(Duration.ofMillis(7))
                .withSlowCallThreshold(Duration.ofMillis(8)));
  }

  @Test
  void memberFlagsReachTheConfiguration() {
    ServerConfig config =
        config(
            "--wal-dir=/w",
            "--max-learners=2",
            "--pre-vote=false",
            "--initial-election-tick-advance=false",
            "--strict-reconfig-check=false",
            "--force-new-cluster",
            "--listen-client-urls=unix:///c.sock",
            "--advertise-client-urls=unix:///c.sock");
    assertThat(config.storage().walDir()).contains(Path.of("/w"));
    assertThat(config.cluster().learnersMax()).isEqualTo(2);
    assertThat(config.raft().isPreVote()).isFalse();
    assertThat(config.raft().isFirstElectionFast()).isFalse();
    assertThat(config.cluster().isReconfigStrict()).isFalse();
    assertThat(config.cluster().forcesNewCluster()).isTrue();
    assertThat(config.listeners().clientUrls()).isEqualTo(urls("unix:///c.sock"));
  }

  @Test
  void capsLimitsAtTheirLargestUsefulValue() {
    assertThat(config("--max-concurrent-streams=4294967295").limits().callsPerConnectionMax())
        .isEqualTo(Integer.MAX_VALUE);
    assertThat(config("--max-request-bytes=2147483647").limits().requestBytesMax())
        .isEqualTo((1 << 30) - 1);
  }

  @Test
  void rejectsAnInitialMemberWithoutAPort() {
    assertThatThrownBy(() ->
            config(
                "--initial-cluster=default=http://h:0", "--initial-advertise-peer-urls=http://h:0"))
        .isInstanceOf(BadUsageException.class)
        .hasMessage("initialMembers: http://h:0 must have a port");
  }

  @Test
  void rejectsConflictingDiscoveryFlags() {
    assertThatThrownBy(
            () -> config("--discovery-srv=a.example", "--initial-cluster=default=http://h:1"))
        .isInstanceOf(BadUsageException.class)
        .hasMessageStartingWith("multiple discovery or bootstrap flags are set");
    assertThatThrownBy(() -> config("--discovery-endpoints=h:1"))
        .isInstanceOf(BadUsageException.class)
        .hasMessage("both --discovery-token and --discovery-endpoints must be set");
    assertThatThrownBy(() -> config("--discovery-fallback=proxy"))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining("can't be configured as \"proxy\"");
  }
}
