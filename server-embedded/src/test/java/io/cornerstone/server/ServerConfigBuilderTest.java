package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.server.ServerConfig.ClusterState;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The deprecated builder and accessors reach the same settings as the groups. */
@SuppressWarnings("deprecation")
class ServerConfigBuilderTest {
  private static List<URI> port(int port) {
    return List.of(URI.create("http://127.0.0.1:" + port));
  }

  @Test
  void setsTheStorage() {
    ServerConfig config =
        ServerConfig.builder()
            .dataDir(Path.of("data"))
            .walDir(Path.of("wal"))
            .snapshotCount(7)
            .snapshotCatchUpEntries(3)
            .build();
    StorageConfig storage = config.storage();
    assertThat(config.dataDir()).isEqualTo(storage.dataDir()).contains(Path.of("data"));
    assertThat(config.walDir()).isEqualTo(storage.walDir()).contains(Path.of("wal"));
    assertThat(config.snapshotCount()).isEqualTo(storage.snapshotCount()).isEqualTo(7);
    assertThat(config.snapshotCatchUpEntries())
        .isEqualTo(storage.snapshotCatchUpEntries())
        .isEqualTo(3);
  }

  @Test
  void quotaOfZeroIsTheDefaultAndNotUnlimited() {
    assertThat(ServerConfig.builder().quotaBackendBytes(0).build().storage().quotaBytes())
        .isEqualTo(2L << 30);
    assertThat(ServerConfig.builder().quotaBackendBytes(9).build().quotaBackendBytes())
        .isEqualTo(9);
    assertThat(
            ServerConfig.DEFAULT
                .withStorage(StorageConfig.DEFAULT.withQuotaBytes(0))
                .quotaBackendBytes())
        .isNegative();
  }

  @Test
  void setsTheListeners() {
    ServerConfig config =
        ServerConfig.builder()
            .listenClientUrls(port(1))
            .advertiseClientUrls(port(2))
            .listenPeerUrls(port(3))
            .initialAdvertisePeerUrls(port(4))
            .build();
    ListenerConfig listeners = config.listeners();
    assertThat(config.listenClientUrls()).isEqualTo(listeners.clientUrls()).isEqualTo(port(1));
    assertThat(config.advertiseClientUrls())
        .isEqualTo(listeners.advertisedClientUrls())
        .isEqualTo(port(2));
    assertThat(config.listenPeerUrls()).isEqualTo(listeners.peerUrls()).isEqualTo(port(3));
    assertThat(config.initialAdvertisePeerUrls())
        .isEqualTo(listeners.advertisedPeerUrls())
        .isEqualTo(port(4));
  }

  @Test
  void setsTheCluster() {
    Map<String, List<URI>> members = Map.of("a", port(1));
    ServerConfig config =
        ServerConfig.builder()
            .name("a")
            .initialCluster(members)
            .initialClusterToken("t")
            .clusterState(ClusterState.EXISTING)
            .reconfigStrict(false)
            .forceNewCluster(true)
            .learnersMax(4)
            .build();
    ClusterConfig cluster = config.cluster();
    assertThat(config.name()).isEqualTo("a");
    assertThat(config.initialCluster()).isEqualTo(cluster.initialMembers()).isEqualTo(members);
    assertThat(config.initialClusterToken()).isEqualTo(cluster.token()).isEqualTo("t");
    assertThat(cluster.joinsExisting()).isTrue();
    assertThat(config.clusterState()).isEqualTo(ClusterState.EXISTING);
    assertThat(config.isReconfigStrict()).isEqualTo(cluster.isReconfigStrict()).isFalse();
    assertThat(config.forcesNewCluster()).isEqualTo(cluster.forcesNewCluster()).isTrue();
    assertThat(config.learnersMax()).isEqualTo(cluster.learnersMax()).isEqualTo(4);
  }

  @Test
  void setsLimitsAndElections() {
    ServerConfig config =
        ServerConfig.builder().requestBytesMax(4096).txnOpsMax(5).preVote(false).build();
    assertThat(config.requestBytesMax())
        .isEqualTo(config.limits().requestBytesMax())
        .isEqualTo(4096);
    assertThat(config.txnOpsMax()).isEqualTo(config.limits().txnOpsMax()).isEqualTo(5);
    assertThat(config.isPreVote()).isEqualTo(config.raft().isPreVote()).isFalse();
    assertThat(config.isFirstElectionFast()).isTrue();
    assertThat(ServerConfig.builder().firstElectionFast(false).build().isFirstElectionFast())
        .isFalse();
  }

  @Test
  void checksTheTimingOnlyAsAPair() {
    ServerConfig.Builder builder = ServerConfig.builder().heartbeatInterval(Duration.ofSeconds(1));
    assertThatIllegalArgumentException().isThrownBy(builder::build);

    ServerConfig config = builder.electionTimeout(Duration.ofSeconds(9)).build();
    assertThat(config.heartbeatInterval())
        .isEqualTo(config.raft().heartbeatInterval())
        .hasSeconds(1);
    assertThat(config.electionTimeout()).isEqualTo(config.raft().electionTimeout()).hasSeconds(9);
  }

  @Test
  void builtConfigurationDoesNotChangeWithItsBuilder() {
    ServerConfig.Builder builder = ServerConfig.builder().name("a");
    ServerConfig config = builder.build();
    builder.name("b");
    assertThat(config.name()).isEqualTo("a");
    assertThat(ServerConfig.DEFAULT.name()).isEqualTo("default");
  }
}
