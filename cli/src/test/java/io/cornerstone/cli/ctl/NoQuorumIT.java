package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ctl} says when a cluster of one gets a second voter that never starts. */
@Timeout(120)
class NoQuorumIT {
  private static final String PATIENT = " --command-timeout=30s";
  private static final String HASTY = " --command-timeout=300ms";

  private final String url = "http://127.0.0.1:" + FreePorts.one();
  private final String nowhere = "http://127.0.0.1:" + FreePorts.one();
  private ServerConfig config;
  private EmbeddedServer server;

  @BeforeEach
  void start(@TempDir Path directory) {
    config =
        ServerConfig.singleMember(directory)
            .withListeners(
                ListenerConfig.DEFAULT
                    .withClientUrls(List.of(URI.create(url)))
                    .withPeerUrls(List.of(URI.create("http://127.0.0.1:" + FreePorts.one()))));
    server = EmbeddedServer.start(config);
    server.ready().join();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aSecondVoterGetsAWarningWhoseWayBackWorks() {
    ctl("put colour red" + PATIENT);

    CtlRun added = ctl("member add second --peer-urls=" + nowhere + PATIENT);

    assertThat(added.exitCode()).isZero();
    assertThat(added.out()).startsWith("Member ").endsWith("STATE=\"existing\"\n");
    assertThat(added.err())
        .startsWith("Warning: the cluster needs the new member")
        .contains("--force-new-cluster", "--learner");
    server.close();
    server =
        EmbeddedServer.start(config.withCluster(ClusterConfig.DEFAULT.withForcesNewCluster(true)));
    server.ready().join();
    assertThat(ctl("put size 1" + PATIENT).out()).isEqualTo("OK\n");
    assertThat(ctl("get colour" + PATIENT).out()).isEqualTo("colour\nred\n");
  }

  @Test
  void aLearnerGetsNoWarningAndIsNoVoter() {
    CtlRun learner = ctl("member add second --learner --peer-urls=" + nowhere + PATIENT);
    assertThat(learner.exitCode()).isZero();
    assertThat(learner.err()).isEmpty();

    CtlRun voter =
        ctl("member add third --peer-urls=http://127.0.0.1:" + FreePorts.one() + PATIENT);
    assertThat(voter.err()).startsWith("Warning: ");
  }

  @Test
  void aTimeoutIsFollowedByItsCause() {
    loseQuorum();

    for (String line : List.of("put a b", "get a", "member list", "lock a", "recipes list")) {
      CtlRun run = ctl(line + HASTY);
      assertThat(run.exitCode()).as(line).isEqualTo(1);
      assertThat(run.out()).as(line).isEmpty();
      assertThat(run.err()).as(line).startsWith("Error: context deadline exceeded").hasLineCount(2);
      assertThat(run.err()).as(line).contains("quorum");
    }
    // On a busy machine, the status may take more than its second.
    Waits.until(
        "ctl names the leader", () -> ctl("get a" + HASTY).err().contains("have no leader"));
    assertThat(ctl("endpoint health" + HASTY).err()).contains("unhealthy cluster\nThe ", "quorum");
  }

  @Test
  void withALoginTheQuorumIsAPossibleCauseAndThePasswordIsReadOnce() {
    for (String line : List.of("user add root:secret", "auth enable")) {
      assertThat(ctl(line + PATIENT).exitCode()).isZero();
    }
    ctl("member add second --user=root:secret --peer-urls=" + nowhere + PATIENT);

    for (String line : List.of("get a", "endpoint health")) {
      List<String> words = List.of((line + HASTY + " --user=root --endpoints=" + url).split(" "));
      CtlRun run = CtlRun.of(Ctl::run, words, Map.of(), "secret\n");
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.err()).endsWith("the cluster may have lost its quorum.\n");
      assertThat(run.out() + run.err()).doesNotContainPattern("(?s)Password.*Password");
    }
  }

  @Test
  void aClusterWithALeaderIsNotBlamed() {
    String line = "endpoint status --command-timeout=1s --endpoints=" + url + "," + nowhere;
    Waits.until(
        "the status has come in time",
        () -> {
          CtlRun run = CtlRun.of(line);
          assertThat(run.err()).contains("deadline exceeded").doesNotContain("no leader");
          return !run.err().contains("quorum");
        });
    assertThat(ctl("lease revoke 1" + PATIENT).err()).contains("not found").hasLineCount(1);
  }

  @Test
  void aHealthyEndpointProvesTheQuorumBesideOneThatHangs() throws IOException {
    for (String line : List.of("user add root:secret", "auth enable")) {
      assertThat(ctl(line + PATIENT).exitCode()).isZero();
    }
    try (ServerSocket hung = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      String line =
          "endpoint health --user=root:secret --command-timeout=2s --endpoints=127.0.0.1:%d,%s"
              .formatted(hung.getLocalPort(), url);
      Waits.until(
          "the member has answered in time",
          () -> {
            CtlRun run = CtlRun.of(line);
            boolean isHealthy = run.out().contains("is healthy");
            if (isHealthy) {
              assertThat(run.err()).endsWith("Error: unhealthy cluster\n");
            }
            return isHealthy;
          });
    }
  }

  private void loseQuorum() {
    ctl("member add second --peer-urls=" + nowhere + PATIENT);
    try (Client client = Client.connect(url)) {
      Waits.until(
          "the leader has stepped down",
          () ->
              client.maintenance().withTimeout(Duration.ofSeconds(30)).status().join().leaderId()
                  == 0);
    }
  }

  private CtlRun ctl(String line) {
    return CtlRun.of(line + " --endpoints=" + url);
  }
}
