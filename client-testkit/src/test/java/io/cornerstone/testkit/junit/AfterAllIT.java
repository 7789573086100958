package io.cornerstone.testkit.junit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members that the last test has stopped run again before the {@code @AfterAll} methods. */
class AfterAllIT {
  @Test
  void aClientOfAParameterIsServed() {
    Cases.assertPass(WithParameter.class, 1);
  }

  @Test
  void aClientOfAFieldIsServed() {
    Cases.assertPass(WithField.class, 1);
  }

  @Test
  void onlyTheFirstMethodRestarts() {
    Cases.assertPass(StopsInAfterAll.class, 1);
    assertThat(StopsInAfterAll.RUNNING).endsWith(true, false);
  }

  @Test
  void theMethodRunsAlthoughAMemberCannotStart() {
    Cases.assertPass(TakesThePort.class, 1);
    assertThat(requireNonNull(TakesThePort.socket).isClosed()).isTrue();
  }

  private static void assertServes(TestCluster cluster, Client client) {
    assertThat(cluster.member(0).isRunning()).isTrue();
    assertThat(client.kv().withTimeout(TestCluster.PATIENCE).get("a").join().count()).isZero();
  }

  @WithCluster
  static class WithParameter {
    @Nested
    class Inner {
      @Test
      void stops(TestCluster cluster) {
        cluster.member(0).kill();
      }
    }

    @AfterAll
    static void cleanUp(TestCluster cluster, Client client) {
      assertServes(cluster, client);
    }
  }

  @TestInstance(PER_CLASS)
  static class WithField {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(TestClusterConfig.DEFAULT);

    private Runnable use = () -> {};

    @BeforeAll
    void connect(TestCluster cluster, Client client) {
      use = () -> assertServes(cluster, client);
      use.run();
    }

    @Test
    void stops(TestCluster cluster) {
      cluster.member(0).stop();
    }

    @AfterAll
    void cleanUp() {
      use.run();
    }
  }

  @WithCluster
  static class StopsInAfterAll {
    static final List<Boolean> RUNNING = new ArrayList<>();

    @Test
    void stops(TestCluster cluster) {
      cluster.member(0).kill();
    }

    @AfterAll
    static void one(TestCluster cluster) {
      RUNNING.add(cluster.member(0).isRunning());
      cluster.member(0).kill();
    }

    @AfterAll
    static void other(TestCluster cluster) {
      one(cluster);
    }
  }

  @WithCluster(backend = "jvm")
  static class TakesThePort {
    static @Nullable ServerSocket socket;

    @Test
    void blocksTheRestart(TestCluster cluster) throws IOException {
      int port = URI.create(cluster.endpoints().get(0)).getPort();
      cluster.member(0).stop();
      socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    @AfterAll
    static void cleanUp(TestCluster cluster) throws IOException {
      requireNonNull(socket).close();
      assertThat(cluster.member(0).isRunning()).isFalse();
    }
  }
}
