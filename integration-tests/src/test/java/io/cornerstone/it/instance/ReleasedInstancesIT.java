package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.it.instance.Pods.Pod;
import io.cornerstone.it.process.HeldLock;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Instances of a release beside today's, under checked lock traffic. {@code -Dcornerstone.released}
 * names its built checkout.
 */
class ReleasedInstancesIT {
  private static final String TREE = System.getProperty("cornerstone.released", "");

  @TempDir private Path directory;
  private Pods pods;
  private Application shop;
  private ServerBinary released;

  @BeforeEach
  void create() throws IOException {
    pods = new Pods(directory);
    shop = new Application(pods, "shop", directory);
    assumeTrue(!TREE.isEmpty(), "-Dcornerstone.released is not set");
    released = ServerBinary.ofCheckout(Path.of(TREE).toAbsolutePath());
  }

  @AfterEach
  void stop() {
    try (Pods _ = pods) {
      shop.close();
    }
  }

  @Test
  void anInstanceWithANameTakesOverFromTheRelease() throws IOException {
    // The only voter waits for its successor for 20 election timeouts at most.
    Pod old = shop.start(released, 1, "disk1", "--bootstrap-expect=1", "--election-timeout=2000");
    shop.mark();

    List<Pod> today = shop.startEmpty(List.of(2), "--bootstrap-expect=1", "--cluster-name=shop");
    shop.awaitReady(today);
    shop.stop(List.of(old));

    shop.checkMark(today);
  }

  @Test
  @Tag("long")
  void aRollingDeploymentUpgradesAndAddsAName() throws IOException {
    for (int host = 1; host <= 3; host++) {
      shop.start(released, host, "disk" + host);
    }
    shop.mark();
    List<Pod> old = shop.running();

    shop.awaitReady(shop.startEmpty(List.of(4), "--cluster-name=shop"));
    shop.stop(old.subList(0, 1));
    shop.stop(old.subList(1, 2));
    shop.awaitReady(List.of(shop.start(Application.current(), 2, "disk2", "--cluster-name=shop")));
    shop.stop(old.subList(2, 3));

    shop.checkMark(shop.startEmpty(List.of(5), "--cluster-name=shop"));
  }

  @Test
  @Tag("long")
  void noLockIsLostWithASecret() throws IOException {
    for (int host = 1; host <= 3; host++) {
      shop.start(released, host, "disk" + host);
    }
    shop.mark();

    try (HeldLock lock = new HeldLock(Application.config(shop.running()))) {
      for (Pod old : shop.running()) {
        shop.stop(List.of(old));
        Pod next = shop.start(Application.current(), old.host(), "disk" + old.host());
        shop.checkMark(List.of(next));
        lock.assertHeldAt("https://" + next.address() + ":2379");
      }
      lock.assertPassesOn();
    }
  }

  @Test
  @Tag("long")
  void aClusterWithARaisedRevisionGoesBack() throws IOException {
    for (int host = 1; host <= 3; host++) {
      shop.start(Application.current(), host, "disk" + host, "--cluster-name=shop");
    }
    shop.mark();
    List<Pod> today = shop.running();

    shop.stop(today.subList(0, 1));
    shop.awaitReady(List.of(shop.start(released, 1, "disk1")));
    for (int i = 1; i < 3; i++) {
      shop.stop(today.subList(i, i + 1));
      shop.awaitReady(List.of(shop.start(released, 3 + i, "empty" + i)));
    }

    shop.checkMark(shop.running());
  }

  @Test
  @Tag("long")
  void theClientOfAStandbyWorksThroughAnUpgradeAndARollback() throws Exception {
    String[] flags = {"--bootstrap-expect=1", "--election-timeout=2000"};
    Pod voter = shop.start(released, 1, "disk1", flags);
    shop.mark();
    // Nobody can call it, so it never gets the vote.
    JoinConfig join =
        JoinConfig.of(
                IntStream.rangeClosed(1, 3)
                    .mapToObj(host -> pods.address(host) + ":2380")
                    .toArray(String[]::new))
            .withSecret(Pods.SECRET)
            .withVoters(1)
            .withJoinOnly(true);
    ListenerConfig listeners =
        ListenerConfig.DEFAULT
            .withPeerUrls(List.of(URI.create("https://" + pods.address(9) + ":2380")))
            .withAdvertisedPeerUrls(List.of(URI.create("https://" + pods.address(9) + ":2399")));
    try (ClusterInstance standby =
            ClusterInstance.start(join, ServerConfig.DEFAULT.withListeners(listeners));
        Client client =
            standby.newClient(ClientConfig.DEFAULT.withCallTimeout(Duration.ofMinutes(1)))) {
      for (int host = 2; host <= 3; host++) {
        assertThat(client.kv().get("owner").join().count()).isEqualTo(1);
        Pod next =
            shop.start(host == 2 ? Application.current() : released, host, "disk" + host, flags);
        shop.awaitReady(List.of(next));
        shop.stop(List.of(voter));
        voter = next;
        shop.checkMark(List.of(next));
      }
      assertThat(client.kv().get("owner").join().count()).isEqualTo(1);
    }
  }

  @Test
  @Tag("long")
  void instancesOfBothFormOneCluster() throws IOException {
    shop.start(released, 1, "disk1");
    List<Pod> today = shop.startEmpty(List.of(2, 3));
    shop.mark();
    shop.checkMark(today);
  }
}
