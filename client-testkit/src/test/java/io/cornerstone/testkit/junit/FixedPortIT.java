package io.cornerstone.testkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.fault.Fault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that have the address of their server written into them. */
class FixedPortIT {
  /** Above the ports that the kit chooses, and below those that the system chooses. */
  private static final int PORT = 32_379;

  static Stream<Arguments> clusters() {
    return MachineBackends.all().stream()
        .flatMap(backend -> Stream.of(Arguments.of(backend, false), Arguments.of(backend, true)));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void thePortServesThroughFaultsAndRestarts(String backend, boolean hasLinkFaults) {
    int port = TestPorts.some(1).get(0);
    TestClusterConfig plain =
        TestClusterConfig.DEFAULT
            .withBackend(Backend.parse(backend))
            .withClientPort(port)
            .withFlags("--snapshot-count=100");
    TestClusterConfig config = hasLinkFaults ? plain.withLinkFaults() : plain;
    assumeTrue(config.obstacle(Set.of()).isEmpty());
    try (TestCluster cluster = TestCluster.start(config);
        Client client = Client.connect("127.0.0.1:" + port)) {
      assertThat(cluster.endpoints()).singleElement().asString().endsWith(":" + port);
      client.kv().withTimeout(TestCluster.PATIENCE).put("a", "b").join();
      if (hasLinkFaults) {
        try (Fault _ = cluster.faults().clients(cluster.member(0)).drop()) {
          assertThatThrownBy(client.kv().withTimeout(Duration.ofMillis(200)).get("a")::join)
              .hasCauseInstanceOf(EtcdException.class);
        }
      }
      cluster.member(0).kill();
      cluster.restartAll();

      assertThat(client.kv().withTimeout(TestCluster.PATIENCE).get("a").join().count()).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:%d", "localhost:%d", "http://localhost:%d/"})
  void theMovedTimeReachesClientsOf(String endpoint) {
    int port = TestPorts.some(1).get(0);
    TestClusterConfig config = TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm());
    try (TestCluster cluster = TestCluster.start(config.withClientPort(port));
        Client client = Client.connect(endpoint.formatted(port))) {
      cluster.time().advance(Duration.ofHours(1));

      assertThat(JobClock.ahead(client)).hasHours(1);
    }
  }

  @Test
  void classesHaveThePortOneAfterTheOther() {
    Cases.assertPass(WithoutParameters.class, 1);
    Cases.assertPass(WithoutParameters.class, 1);
  }

  @WithCluster(members = 3, clientPort = PORT, backend = "jvm")
  static class WithoutParameters {
    @BeforeAll
    static void findsAnEmptyCluster() {
      assertThat(putAndCountEarlier()).isZero();
    }

    @Test
    void findsTheSameCluster() {
      assertThat(putAndCountEarlier()).isOne();
    }

    private static long putAndCountEarlier() {
      try (Client client = Client.connect("127.0.0.1:" + PORT)) {
        long earlier = client.kv().withTimeout(TestCluster.PATIENCE).get("a").join().count();
        client.kv().withTimeout(TestCluster.PATIENCE).put("a", "b").join();
        return earlier;
      }
    }
  }

  @Test
  void aTakenPortIsNamed() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      TestClusterConfig config = TestClusterConfig.DEFAULT.withClientPort(taken.getLocalPort());

      assertThatThrownBy(() -> TestCluster.start(config.withBackend(new Backend.InJvm())))
          .hasMessageContaining("cannot listen on its client port " + taken.getLocalPort());
    }
  }

  @Test
  void aPortOfAnotherTestClusterIsExplained() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withBackend(new Backend.InJvm())
            .withClientPort(TestPorts.some(1).get(0));
    try (TestCluster _ = TestCluster.start(config)) {
      assertThatThrownBy(() -> TestCluster.start(config)).hasMessageContaining("@Nested");
    }
  }

  @Test
  void refusesWhatCannotHaveThePort() {
    assertThatThrownBy(() -> TestClusterConfig.DEFAULT.withClientPort(65_536))
        .hasMessageContaining("from 1 to 65535");
    Backend running = new Backend.Endpoints(List.of("127.0.0.1:" + PORT));
    assertThat(
            TestClusterConfig.DEFAULT.withClientPort(PORT).withBackend(running).obstacle(Set.of()))
        .hasValueSatisfying(reason -> assertThat(reason).contains("have their own ports"));
  }

  @Test
  void aReplacedUrlGivesOneWarning() {
    List<URI> wanted = List.of(URI.create("http://127.0.0.1:" + PORT));

    assertThat(
            logOf(() ->
                TestCluster.start(
                        3,
                        server -> server.withListeners(server.listeners().withClientUrls(wanted)))
                    .close()))
        .containsOnlyOnce("TestClusterConfig.withClientPort");
    assertThat(logOf(() -> TestCluster.start(1, UnaryOperator.identity()).close()))
        .doesNotContain("withClientPort");
  }

  private static String logOf(Runnable action) {
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      action.run();
    } finally {
      System.setErr(before);
    }
    return log.toString(UTF_8);
  }
}
