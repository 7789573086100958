package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.host.JvmFlags;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestClusterConfigTest {
  private static final TestClusterConfig JVM =
      TestClusterConfig.DEFAULT.withBackend(Backend.parse("jvm"));
  private static final TestClusterConfig ETCD =
      TestClusterConfig.DEFAULT.withBackend(Backend.parse("etcd"));
  private static final TestClusterConfig RUNNING =
      TestClusterConfig.DEFAULT.withBackend(Backend.parse("endpoints:http://127.0.0.1:1"));

  @Test
  void readsTheNamesOfBackends() {
    assertThat(Backend.parse("jvm")).isEqualTo(new Backend.InJvm());
    assertThat(Backend.parse("etcd"))
        .isEqualTo(new Backend.Program(new ServerBinary("etcd", List.of("etcd"))));
    assertThat(Backend.parse("etcd:/opt/etcd"))
        .isEqualTo(new Backend.Program(new ServerBinary("etcd", List.of("/opt/etcd"))));
    assertThat(Backend.parse("process:/opt/cornerstone"))
        .isEqualTo(
            new Backend.Program(new ServerBinary("cornerstone", List.of("/opt/cornerstone"))));
    assertThat(Backend.parse("container:etcd:v3"))
        .isEqualTo(new Backend.Container("etcd:v3", false));
    assertThat(Backend.parse("container"))
        .isEqualTo(new Backend.Container(Backend.Container.DEFAULT_IMAGE, false));
    assertThat(Backend.parse("endpoints:http://a:1,http://b:2"))
        .isEqualTo(new Backend.Endpoints(List.of("http://a:1", "http://b:2")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "docker", "jvm:", "endpoints", "endpoints:", "container:"})
  void refusesOtherNames(String text) {
    assertThatThrownBy(() -> Backend.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("endpoints:URL,URL, not " + text);
  }

  @Test
  void namesWhatABackendCannotDo() {
    assertThat(JVM.obstacle(Set.of(Capability.values()))).isEmpty();
    assertThat(ETCD.obstacle(Set.of(Capability.TIME)))
        .hasValue("the backend etcd cannot move the time of a cluster ahead");
    assertThat(RUNNING.withLinkFaults().obstacle(Set.of()))
        .hasValueSatisfying(
            reason -> assertThat(reason).endsWith("cannot inject faults into links"));
    assertThat(JVM.withFlags("--snapshot-count=7", "--pre-vote=false").obstacle(Set.of()))
        .hasValue("the backend jvm does not support the flag --pre-vote=false");
    assertThat(ETCD.withFlags("--pre-vote=false").obstacle(Set.of(Capability.PAUSE))).isEmpty();
    assertThat(ETCD.withServer(config -> config.withName("x")).obstacle(Set.of()))
        .hasValue("the backend etcd supports flags, but no ServerConfig");
    assertThat(RUNNING.obstacle(Set.of())).isEmpty();
    assertThat(RUNNING.withFlags("--snapshot-count=7").obstacle(Set.of())).isPresent();
    assertThat(RUNNING.withAccessControl().obstacle(Set.of()))
        .hasValueSatisfying(reason -> assertThat(reason).endsWith("have their own users"));
  }

  @Test
  void flagsConfigureMembersInThisJvm() {
    ServerConfig config =
        JvmFlags.apply(
            List.of(
                "--heartbeat-interval=300",
                "--election-timeout=3000",
                "--snapshot-count=7",
                "--snapshot-catchup-entries=3",
                "--quota-backend-bytes=0",
                "--max-txn-ops=9",
                "--max-request-bytes=1000"),
            ServerConfig.DEFAULT);

    assertThat(config.raft().heartbeatInterval()).hasMillis(300);
    assertThat(config.raft().electionTimeout()).hasMillis(3000);
    assertThat(config.storage().snapshotCount()).isEqualTo(7);
    assertThat(config.storage().snapshotCatchUpEntries()).isEqualTo(3);
    assertThat(config.storage().quotaBytes())
        .isEqualTo(ServerConfig.DEFAULT.storage().quotaBytes());
    assertThat(config.limits().txnOpsMax()).isEqualTo(9);
    assertThat(config.limits().requestBytesMax()).isEqualTo(1000);
  }
}
