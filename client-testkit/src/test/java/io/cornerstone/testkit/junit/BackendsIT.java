package io.cornerstone.testkit.junit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs one test class on all backends of this machine, chosen by the system property. */
class BackendsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The tests of a user. */
  @WithCluster
  static class OrdersCase {
    @Test
    void writes(Client client) {
      assertThat(client.kv().get(KeyRange.all()).join().kvs()).isEmpty();
      client.kv().put("orders/17", "paid").join();
    }

    @Test
    void writesAgain(Client client) {
      writes(client);
    }

    @Test
    void fails(Client client) {
      client.kv().put("orders/18", "lost").join();
      throw new AssertionError("on purpose");
    }

    @Test
    @WithCluster(isolation = Isolation.CLUSTER, flags = "--snapshot-count=1000")
    void kills(TestCluster cluster, Client client) {
      client.kv().withTimeout(PATIENCE).put("orders/17", "paid").join();
      cluster.member(0).kill();
      assertThat(cluster.leader()).isEmpty();
      cluster.restartAll();
      assertThat(client.kv().withTimeout(PATIENCE).get("orders/17").join().count()).isEqualTo(1);
    }

    @Test
    @WithCluster(isolation = Isolation.CLUSTER, needs = Capability.PAUSE)
    void pauses(TestCluster cluster, Client client) {
      TestMember member = cluster.awaitLeader();
      member.pause();
      assertThat(client.kv().withTimeout(Duration.ofMillis(100)).get("a")).failsWithin(PATIENCE);
      member.resume();
      assertThat(client.kv().withTimeout(PATIENCE).get("a")).succeedsWithin(PATIENCE);
    }

    @Test
    @WithCluster(needs = Capability.IN_JVM)
    void needsThisJvm(Client client) {
      client.kv().put("a", "b").join();
    }
  }

  static List<String> backends() {
    return MachineBackends.all();
  }

  @ParameterizedTest
  @MethodSource("backends")
  void theSameClassRunsOnEachBackend(String backend) {
    MachineBackends.assumeUsable(backend);
    Map<String, TestExecutionResult> results = new HashMap<>();
    Map<String, String> skipped = new HashMap<>();

    run(backend, results, skipped);

    Throwable onPurpose = requireNonNull(results.remove("fails")).getThrowable().orElseThrow();
    assertThat(onPurpose).hasMessage("on purpose");
    assertThat(onPurpose.getSuppressed()).hasSize(1);
    assertThat(onPurpose.getSuppressed()[0].getMessage())
        .contains(": leader in term ")
        .contains("last output of m1:\n  ");
    assertThat(results.values()).allMatch(BackendsIT::isSuccessful, results.toString());
    if (backend.equals("jvm")) {
      assertThat(results)
          .containsOnlyKeys("writes", "writesAgain", "kills", "pauses", "needsThisJvm");
    } else {
      assertThat(results).containsOnlyKeys("writes", "writesAgain", "kills", "pauses");
      assertThat(skipped.get("needsThisJvm")).endsWith("cannot run members in this JVM");
    }
  }

  @Test
  void aRunningClusterIsUsedButNotStopped() {
    try (TestCluster running = TestCluster.start(1, config -> config);
        Client whole = running.newClient()) {
      Map<String, TestExecutionResult> results = new HashMap<>();
      Map<String, String> skipped = new HashMap<>();

      run("endpoints:" + running.endpoints().get(0), results, skipped);

      assertThat(results).containsOnlyKeys("writes", "writesAgain", "fails");
      assertThat(results).hasEntrySatisfying("writes", r -> assertThat(isSuccessful(r)).isTrue());
      assertThat(skipped.keySet()).isEqualTo(Set.of("kills", "pauses", "needsThisJvm"));
      assertThat(skipped.get("kills")).endsWith("cannot start a cluster for one test");
      assertThat(whole.kv().get(KeyRange.all()).join().count()).as("keys left").isZero();
    }
  }

  @Test
  void aMissingProgramIsAFailureThatNamesIt() {
    Map<String, TestExecutionResult> results = new HashMap<>();

    run("etcd:/no/such/etcd", results, new HashMap<>());

    Throwable failure = requireNonNull(results.get("writes")).getThrowable().orElseThrow();
    assertThat(failure).hasMessageContaining("cannot run /no/such/etcd: install it");
    assertThatThrownBy(() -> Backend.parse("docker")).hasMessageContaining("a backend is jvm,");
  }

  @Test
  void aMissingImageSkipsATestThatNamesIt() {
    TestClusterConfig named =
        TestClusterConfig.DEFAULT.withBackend(Backend.parse("container:no/such/image:1"));

    assertThat(new ClusterSetup(Isolation.NAMESPACE, named, Set.of()).obstacle()).isPresent();
  }

  @Test
  void aMissingImageFailsABuildThatHasChosenIt() {
    Map<String, TestExecutionResult> results = new HashMap<>();
    Map<String, String> skipped = new HashMap<>();

    run("container:no/such/image:1", results, skipped);

    assertThat(skipped.values()).isNotEmpty().allMatch(reason -> reason.contains(" cannot "));
    assertThat(requireNonNull(results.get("writes")).getThrowable().orElseThrow().getMessage())
        .doesNotContain("\n")
        .containsAnyOf(
            "needs the library org.testcontainers:testcontainers",
            "finds no container engine: start Docker",
            "the image no/such/image:1 is missing: run \"docker pull no/such/image:1\"");
  }

  private static boolean isSuccessful(TestExecutionResult result) {
    return result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
  }

  private static void run(
      String backend, Map<String, TestExecutionResult> results, Map<String, String> skipped) {
    System.setProperty(Backend.PROPERTY, backend);
    try {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(OrdersCase.class))
                  .build(),
              new TestExecutionListener() {
                @Override
                public void executionSkipped(TestIdentifier test, String reason) {
                  skipped.put(name(test), reason);
                }

                @Override
                public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                  if (test.isTest()) {
                    results.put(name(test), result);
                  }
                }
              });
    } finally {
      System.clearProperty(Backend.PROPERTY);
    }
  }

  private static String name(TestIdentifier test) {
    return test.getDisplayName().split("\\(", 2)[0];
  }
}
