package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.fault.FaultProxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the application sees when its embedded instance belongs to the cluster that stops. */
@Timeout(120)
class TwoClustersIT {
  private static final Duration ELECTION = Duration.ofMillis(200);

  @TempDir private Path directory;

  @Test
  void theHolderIsInterruptedAndNoWaiterFollowsIt() throws Exception {
    List<String> addresses = TestPorts.some(2).stream().map(port -> "127.0.0.1:" + port).toList();
    String first = addresses.get(0);
    String second = addresses.get(1);
    for (String address : addresses) {
      try (ClusterInstance alone = start(address, address)) {
        alone.ready().get();
      }
    }
    try (FaultProxy toFirst = FaultProxy.before("http://" + first);
        FaultProxy toSecond = FaultProxy.before("http://" + second)) {
      toFirst.hang();
      toSecond.refuse();
      try (ClusterInstance old = start(first, first, address(toSecond))) {
        old.ready().get();
        try (ClusterInstance young = start(second, second, address(toFirst));
            Client client = young.newClient();
            Coordinator coordinator = Coordinator.of(client)) {
          young.ready().get();
          CompletableFuture<CoordinatedHold> held = new CompletableFuture<>();
          CompletableFuture<CoordinatedHold> heldAgain = new CompletableFuture<>();
          CompletableFuture<Boolean> ended = new CompletableFuture<>();
          coordinator.lead(
              "job",
              hold -> {
                held.complete(hold);
                try {
                  new CountDownLatch(1).await();
                } finally {
                  ended.complete(true);
                }
              });
          held.get();
          coordinator.lead("job", heldAgain::complete);

          toFirst.heal();
          toSecond.heal();
          ended.get();

          Eventually.holds(
              "the end of the hold", Duration.ofMinutes(1), () -> !held.join().isHeld(), () -> "");
          assertThat(heldAgain).isNotDone();
          assertThat(young.isReady()).isFalse();
          assertThat(young.stopped()).isNotDone();
          assertThat(old.isReady()).isTrue();
        }
      }
    }
  }

  private static String address(FaultProxy proxy) {
    return URI.create(proxy.endpoint()).getAuthority();
  }

  private ClusterInstance start(String own, String... addresses) {
    URI url = URI.create("http://" + own);
    return ClusterInstance.start(
        JoinConfig.of(addresses).withVoters(1).withStaysReady(true),
        ServerConfig.DEFAULT
            .withStorage(StorageConfig.DEFAULT.withDataDir(directory.resolve("" + url.getPort())))
            .withListeners(ListenerConfig.DEFAULT.withPeerUrls(List.of(url)))
            .withRaft(RaftConfig.DEFAULT.withTiming(ELECTION.dividedBy(10), ELECTION)));
  }
}
