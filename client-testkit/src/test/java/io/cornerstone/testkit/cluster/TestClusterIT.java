package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.testkit.junit.MachineBackends;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TestClusterIT {
  private static final TestClusterConfig PATIENT =
      TestClusterConfig.DEFAULT.withClient(
          client -> client.withCallTimeout(Duration.ofSeconds(30)));

  static List<String> backends() {
    return MachineBackends.all();
  }

  @ParameterizedTest
  @MethodSource("backends")
  void survivesTheLossOfItsLeader(String backend) {
    MachineBackends.assumeUsable(backend);
    assumeTrue(
        !backend.startsWith("process") || Boolean.getBoolean("cornerstone.long"),
        "four starts of a JVM are left to the long run");
    TestClusterConfig config = PATIENT.withMembers(3).withBackend(Backend.parse(backend));
    try (TestCluster cluster = TestCluster.start(config);
        Client client = cluster.newClient()) {
      client.kv().put("k", "before").join();
      TestMember leader = cluster.awaitLeader();

      leader.kill();

      assertThat(leader.isRunning()).isFalse();
      assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
      assertThat(cluster.describe())
          .contains(leader.name() + " at " + leader.endpoint() + ": not running\n")
          .contains(": leader in term ", ": follower in term ");
      client.kv().put("k", "after").join();
      cluster.restartAll();
      cluster.awaitAllApplied();
      try (Client local = Client.connect(leader.endpoint())) {
        assertThat(local.kv().withTimeout(Duration.ofSeconds(30)).get("k").join().kvs())
            .singleElement()
            .satisfies(kv -> assertThat(kv.value().utf8()).isEqualTo("after"));
      }
    }
  }

  @Test
  void aDeadlineThatPassesShowsTheStateOfTheMembers() {
    try (TestCluster cluster = TestCluster.start(1, config -> config)) {
      cluster.awaitLeader();

      assertThatThrownBy(() -> cluster.await(Duration.ofMillis(20), "a miracle", () -> false))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageMatching(
              "timed out after 20 ms waiting for a miracle\n"
                  + "m1 at http://127.0.0.1:\\d+: leader in term \\d+, "
                  + "applied \\d+ of \\d+ entries, revision 1\n"
                  + "last output of m1:\n(  .*\n)+");
      assertThatThrownBy(() -> cluster.faults().clients(cluster.member(0)))
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("declare needs = Capability.LINKS");
      cluster.member(0).stop();
      assertThatThrownBy(() -> cluster.member(0).server()).hasMessageContaining("is not running");
    }
  }

  @Test
  void clustersRunInParallelAndDeleteTheirData() {
    Set<Path> directories = new HashSet<>();
    try (TestCluster one = TestCluster.start(1);
        TestCluster two = TestCluster.start(1);
        Client ofOne = one.newClient();
        Client ofTwo = two.newClient()) {
      ofOne.kv().put(Bytes.of("k"), Bytes.of("one")).join();

      assertThat(ofTwo.kv().get(Bytes.of("k")).join().kvs()).isEmpty();
      assertThat(one.endpoints()).doesNotContainAnyElementsOf(two.endpoints());
      // A container keeps its data inside.
      if (TestClusterConfig.DEFAULT.backend().capabilities().contains(Capability.DATA_DIR)) {
        directories.add(one.member(0).dataDir());
        directories.add(two.member(0).dataDir());
        assertThat(directories).hasSize(2).allMatch(directory -> directory.toFile().exists());
      }
    }
    assertThat(directories).noneMatch(directory -> directory.toFile().exists());
  }

  @Test
  void describesMembersIfTheTestDoesNotRunCallbacks() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withBackend(new Backend.InJvm())
            .withClient(client -> client.withCallbackExecutor(callback -> {}));
    try (TestCluster cluster = TestCluster.start(config)) {
      assertThat(CompletableFuture.supplyAsync(cluster::describe))
          .succeedsWithin(TestCluster.PATIENCE)
          .asString()
          .contains(": leader in term ");
    }
  }

  /** A start that fails after the members run would leave them running. */
  @Test
  void startsBeforeTheSettingsOfClientsAreUsed() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withBackend(new Backend.InJvm())
            .withClient(client -> {
              throw new IllegalArgumentException("on purpose");
            });
    try (TestCluster cluster = TestCluster.start(config)) {
      assertThatThrownBy(cluster::newClient).hasMessage("on purpose");
    }
  }

  @Test
  void rejectsAClusterWithoutMembers() {
    assertThatThrownBy(() -> TestCluster.start(0))
        .hasMessage("a cluster needs at least one member, not 0");
  }
}
