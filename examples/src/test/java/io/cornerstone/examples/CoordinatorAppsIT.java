package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three examples, a periodic job and a leader, in one child process, through four kinds of trouble.
 */
@WithCluster(isolation = Isolation.CLUSTER)
@Timeout(300)
@Tag("long")
class CoordinatorAppsIT {
  private static final Duration WAIT = Duration.ofSeconds(90);

  private TestCluster cluster;
  private Path output;
  private int skipped; // Lines of earlier stages.

  /** Runs each program on a thread of its own. */
  static final class AllApps {
    private interface App {
      void run(String[] endpoints) throws InterruptedException;
    }

    private AllApps() {}

    private static void jobAndLeader(String[] endpoints) throws InterruptedException {
      try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
        coordinator.runEvery(
            "jobs/cleanup", Duration.ofSeconds(1), hold -> System.out.println("cleaned up"));
        coordinator.lead(
            "leaders/scheduler",
            hold -> {
              System.out.println("leading");
              try {
                new CountDownLatch(1).await();
              } finally {
                System.out.println("stepped down");
              }
            });
        coordinator.awaitClose();
      }
    }

    public static void main(String[] endpoints) {
      ExecutorService threads = Executors.newCachedThreadPool();
      for (App app :
          List.<App>of(
              AllApps::jobAndLeader,
              new ConfigApp()::main,
              new DiscoveryApp()::main,
              new QueueApp()::main)) {
        threads.execute(() -> {
          try {
            app.run(endpoints);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
      }
    }
  }

  @BeforeEach
  void prepare(TestCluster cluster, @TempDir Path directory) {
    this.cluster = cluster;
    this.output = directory.resolve("output");
  }

  @Test
  void surviveALateClusterALostSessionAnOutageAndSigterm() throws Exception {
    try (FaultProxy proxy = FaultProxy.before(cluster.member(0).endpoint());
        Client client =
            Client.connect(
                ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()).withCallTimeout(WAIT))) {
      proxy.refuse();
      Process apps = start(proxy.endpoint());
      try {
        awaitLine("threads: 4");
        proxy.heal();
        allWork(client, 5);

        skipped = lines().size();
        // The lease that times the job can expire meanwhile.
        client
            .leases()
            .list()
            .join()
            .leases()
            .forEach(lease -> client.leases().revoke(lease).exceptionally(expired -> null).join());
        awaitLine("stepped down");
        allWork(client, 6);

        proxy.refuse();
        cluster.await(
            WAIT, "the sessions expire", () -> client.leases().list().join().leases().isEmpty());
        skipped = lines().size();
        proxy.heal();
        allWork(client, 7);

        skipped = lines().size();
        apps.toHandle().destroy();
        assertThat(apps.waitFor(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(lines().stream().skip(skipped)).contains("stepped down");
        assertThat(count(client, "leaders/") + count(client, "services/")).isZero();
      } finally {
        apps.destroyForcibly();
      }
    }
  }

  private Process start(String endpoint) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(
            java,
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            AllApps.class.getName(),
            endpoint)
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  private void allWork(Client client, int round) throws InterruptedException {
    client.kv().put("config/threads", Integer.toString(round)).join();
    try (Coordinator producer = Coordinator.of(client)) {
      producer.queue("queues/photos", Codec.UTF8).put("photo " + round);
    }
    List.of("cleaned up", "leading", "threads: " + round, "shrunk photo " + round)
        .forEach(this::awaitLine);
    cluster.await(WAIT, "the instance is registered", () -> count(client, "services/orders/") == 1);
  }

  private static long count(Client client, String prefix) {
    return client.kv().get(KeyRange.prefix(Bytes.of(prefix))).join().count();
  }

  private void awaitLine(String line) {
    cluster.await(
        WAIT,
        "the programs print: " + line,
        () -> lines().stream().skip(skipped).anyMatch(line::equals));
  }

  private List<String> lines() {
    try {
      return Files.readAllLines(output);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
