package io.cornerstone.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that has restarted with its data, knows the leader, and cannot apply anything yet. */
class CatchUpIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<Integer> ports = FreePorts.some(6);
  private final ServerRun[] members = new ServerRun[3];
  private final CompletableFuture<Void> mayApply = new CompletableFuture<>();
  @TempDir private Path root;

  @BeforeEach
  void restartTheFirstMember() {
    IntStream.range(0, 3).forEach(i -> start(i, ServerSeams.SYSTEM));
    List.of(members).forEach(member -> Waits.get(member.ready(), PATIENCE));
    put(0, "before");
    members[0].close();
    Waits.until(
        "another leader",
        () -> !List.of(0L, members[0].memberId()).contains(members[1].leaderId()));
    put(1, "missed");
    start(0, new HeldApply());
    Waits.until("a leader", () -> members[0].leaderId() != 0);
  }

  @AfterEach
  void stop() {
    mayApply.complete(null);
    List.of(members).forEach(ServerRun::kill);
  }

  @Test
  void itsClientUsesTheOtherVotersUntilItIsReady() {
    put(0, "meanwhile");
    assertThat(members[0].ready()).isNotDone();

    mayApply.complete(null);
    Waits.get(members[0].ready(), PATIENCE);
    assertThat(members[0].member().keys()).isGreaterThanOrEqualTo(2);
  }

  /** The ports open after half a minute. */
  @Test
  @Tag("long")
  void itsClientUsesTheOtherVotersAlsoWhenItsPortsAreOpen() {
    final ClientConfig patient =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(url(3).get(0).toString()))
            .withCallTimeout(PATIENCE);
    try (Client remote = Client.connect(patient)) {
      remote.maintenance().status(url(3).get(0).toString()).join();
    }

    put(0, "meanwhile");
    assertThat(members[0].ready()).isNotDone();
  }

  private void put(int member, String key) {
    try (Client client = LocalClients.of(members[member], ClientConfig.DEFAULT)) {
      client.kv().withTimeout(PATIENCE).put(key, "").join();
    }
  }

  private void start(int member, ServerSeams seams) {
    final Map<String, List<URI>> founders = new HashMap<>();
    IntStream.range(0, 3).forEach(i -> founders.put("m" + i, url(i)));
    members[member] =
        ServerRun.start(
            ServerConfig.singleMember(root.resolve("m" + member))
                .withName("m" + member)
                .withListeners(
                    ListenerConfig.DEFAULT
                        .withPeerUrls(url(member))
                        .withClientUrls(url(3 + member)))
                .withCluster(ClusterConfig.DEFAULT.withInitialMembers(founders)),
            seams);
  }

  private List<URI> url(int number) {
    return List.of(URI.create("http://127.0.0.1:" + ports.get(number)));
  }

  private final class HeldApply implements ServerSeams {
    @Override
    public Scheduler scheduler(Scheduler threads) {
      return new Scheduler() {
        @Override
        public SerialExecutor serial(String name) {
          final SerialExecutor thread = threads.serial(name);
          if (name.startsWith("apply-")) {
            thread.execute(mayApply::join);
          }
          return thread;
        }

        @Override
        public void close() {
          threads.close();
        }
      };
    }
  }
}
