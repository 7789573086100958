package io.cornerstone.recipes.recovery;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.FaultProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A client names the cause of a failed connection, logs each change once, and recovers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class ConnectionContract {
  private static final String OUTAGE_LOG = "io.cornerstone.client.internal.transport.OutageLog";

  @SuppressWarnings("NullAway.Init")
  private TestCluster cluster;

  abstract Backend backend();

  @BeforeAll
  void start() {
    cluster = TestCluster.start(TestClusterConfig.DEFAULT.withBackend(backend()));
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void logsEachChangeOfAnOutageOnce() {
    try (CapturedLog log =
            new CapturedLog(
                OUTAGE_LOG,
                Session.class.getName(),
                SessionKeeper.class.getName(),
                Election.class.getName());
        FaultProxy proxy = FaultProxy.before(endpoint());
        Client client = Client.connect(proxy.endpoint());
        SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(2));
        Candidate candidate =
            Candidate.start(new Election(client, "outage"), sessions, Bytes.of("v"), won -> {})) {
      cluster.await("a leader", () -> candidate.leadership().isPresent());
      proxy.refuse();
      cluster.await("a loss", () -> sessions.current().isEmpty());
      cluster.await("its log", () -> !log.lines("leadership lost: key=").isEmpty());
      cluster.await("the outage", () -> !log.lines(proxy.endpoint() + " is unreach").isEmpty());
      proxy.heal();
      cluster.await("a new leader", () -> log.lines("leadership won").size() > 1);
      cluster.await("a recovery", () -> !log.lines(proxy.endpoint() + " has recovered").isEmpty());

      // A slow machine may cause further outages, but never the same line twice in a row.
      List<String> outages = log.lines("endpoint " + proxy.endpoint());
      for (int i = 0; i < outages.size(); i++) {
        assertThat(outages.get(i)).contains(i % 2 == 0 ? "is unreachable: " : "has recovered");
      }
      assertThat(log.lines("leadership lost").get(0)).contains("WARN", "outage/", "cause=");
      assertThat(log.lines("recovered with the new session")).isNotEmpty();
      String lost = log.lines(" is lost: ").get(0);
      String session = lost.replaceAll(".*(session \\S+) is lost.*", "$1");
      assertThat(log.lines(session + " is lost")).hasSize(1);
    }
  }

  @Test
  void logsAnUnreachableEndpointWithoutACall() {
    try (CapturedLog log = new CapturedLog(OUTAGE_LOG);
        FaultProxy proxy = FaultProxy.before(endpoint())) {
      proxy.refuse();
      String line = "endpoint " + proxy.endpoint();
      try (Client idle = Client.connect(proxy.endpoint())) {
        cluster.await("the outage", () -> !log.lines(line + " is unreachable: ").isEmpty());
        proxy.heal();
        idle.kv().withTimeout(PATIENCE).get("k").join();
        assertThat(log.lines(line + " is unreachable: ")).hasSize(1);
        assertThat(log.lines(line + " has recovered")).hasSize(1);
      }
    }
  }

  @Test
  void namesThePeerPort() {
    String peer;
    try (Client client = Client.connect(endpoint())) {
      var members = client.cluster().withTimeout(PATIENCE).memberList().join().members();
      peer = members.get(0).peerUrls().get(0);
    }
    assertNamesCause(peer, "peer port");
  }

  @Test
  void namesHttpsOnAPlainPort() {
    assertNamesCause(endpoint().replace("http:", "https:"), "without TLS, use http://");
  }

  @Test
  void namesHttpOnATlsPortAndAnUntrustedCertificate() {
    try (TestCluster tls =
        TestCluster.start(TestClusterConfig.DEFAULT.withBackend(backend()).withTls())) {
      String endpoint = tls.endpoints().get(0);
      assertNamesCause(endpoint.replace("https:", "http:"), "use https://");
      assertNamesCause(endpoint, "certificate of the server is not trusted");
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the address 127.0.0.2")
  void leavesNoThreadBehindAndFollowsANameToItsNewAddress(@TempDir Path directory)
      throws IOException {
    assertThat(runInOwnJvm(directory))
        .contains("threads: []")
        .contains("before: unknown host: the name member.test cannot be resolved")
        .contains("followed after a refused connection", "followed after silence")
        .doesNotContain("Failed to resolve name", "io.grpc");
  }

  private String endpoint() {
    return cluster.endpoints().get(0);
  }

  /** Checks the diagnosis and the log, after several attempts of a call. */
  final void assertNamesCause(String endpoint, String cause) {
    ClientConfig config =
        ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)).withConnectTimeout(PATIENCE);
    try (CapturedLog log = new CapturedLog();
        Client client = Client.connect(config)) {
      CompletableFuture<?> get = client.kv().withTimeout(PATIENCE).get("k");
      cluster.await("attempts", () -> get.isDone() || state(client).failures() >= 3);
      boolean isServed = get.isDone() && !get.isCompletedExceptionally();
      assumeFalse(isServed && cause.equals("peer port"), "old etcd serves clients at that port");
      cluster.await(cause, () -> state(client).lastFailure().orElseThrow().contains(cause));
      assertThat(state(client).lastFailure().orElseThrow()).doesNotContain("Pipeline");
      cluster.await("a log line", () -> !log.lines("endpoint " + endpoint).isEmpty());
      assertThat(log.lines("endpoint " + endpoint))
          .singleElement()
          .asString()
          .contains("WARN", "is unreachable: ");
    }
  }

  private static Diagnosis.Endpoint state(Client client) {
    return client.diagnose().join().endpoints().get(0);
  }

  private String runInOwnJvm(Path directory) throws IOException {
    Path hosts = Files.writeString(directory.resolve("hosts"), "");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                OwnJvmChecks.class.getName(),
                endpoint())
            .redirectErrorStream(true)
            .start();
    try {
      // The JVM names the libraries that use native code or Unsafe.
      return new String(process.getInputStream().readAllBytes(), UTF_8)
          .replaceAll("(?m)^WARNING: .*(called by|maintainers of).*", "");
    } finally {
      process.destroyForcibly();
    }
  }
}
