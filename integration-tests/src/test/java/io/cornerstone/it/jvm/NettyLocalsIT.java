package io.cornerstone.it.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.fake.FreePorts;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocal;
import io.grpc.netty.shaded.io.netty.util.internal.InternalThreadLocalMap;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Netty's map of thread-local values refers to the class loader of the application. On a thread of
 * an application server, it would keep that loader after the application has been closed.
 */
final class NettyLocalsIT {
  private static final TestClusterConfig IN_JVM =
      TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm());
  private static final String LARGE = "x".repeat(100_000);

  @TempDir private Path folder;

  /** Runs code on a new thread, and returns whether Netty has values on that thread afterwards. */
  private static boolean leavesValues(Runnable code) throws Exception {
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              code.run();
              return InternalThreadLocalMap.getIfSet() != null;
            });
    new Thread(task).start();
    return task.get();
  }

  private static void putLarge(Client client) {
    client.kv().withTimeout(TestCluster.PATIENCE).put("a", LARGE).join();
  }

  /** Without a lookup, the thread of the first call always sets up the connection. */
  @Test
  void aCallThatConnects() throws Exception {
    assumeTrue(Epoll.isAvailable(), "Unix sockets are not supported here");
    try (Client client = Client.connect("unix://" + folder.resolve("absent"))) {
      Runnable call =
          () ->
              assertThatThrownBy(client.kv().withTimeout(Duration.ofMillis(500)).get("a")::join)
                  .isInstanceOf(CompletionException.class);

      assertThat(leavesValues(call)).isFalse();
    }
  }

  @Test
  void aLargeRequest() throws Exception {
    try (TestCluster cluster = TestCluster.start(IN_JVM);
        Client client = cluster.newClient()) {
      putLarge(client);

      assertThat(leavesValues(() -> putLarge(client))).isFalse();
    }
  }

  @Test
  void aClientWithTls() throws Exception {
    try (TestCluster cluster = TestCluster.start(IN_JVM.withTls())) {
      Runnable use =
          () -> {
            try (Client client = cluster.newClient()) {
              putLarge(client);
            }
          };

      assertThat(leavesValues(use)).isFalse();
    }
  }

  @Test
  void membersWithTls() throws Exception {
    TestClusterConfig config = IN_JVM.withMembers(3).withTls();

    assertThat(leavesValues(() -> TestCluster.start(config).close())).isFalse();
  }

  @Test
  void anInstanceWithASecret() throws Exception {
    List<String> all = Stream.generate(() -> "127.0.0.1:" + FreePorts.one()).limit(3).toList();
    JoinConfig join = JoinConfig.of(String.join(",", all)).withSecret("0123456789abcdef".repeat(4));
    ServerConfig config =
        ServerConfig.singleMember(folder)
            .withListeners(
                ListenerConfig.DEFAULT.withPeerUrls(List.of(URI.create("https://" + all.get(0)))));

    assertThat(leavesValues(() -> ClusterInstance.start(join, config).close())).isFalse();
  }

  @Test
  void theValuesOfOtherCodeStay() throws Exception {
    FastThreadLocal<String> own = new FastThreadLocal<>();
    try (TestCluster cluster = TestCluster.start(IN_JVM);
        Client client = cluster.newClient()) {
      Runnable use =
          () -> {
            own.set("own");
            putLarge(client);
            assertThat(own.get()).isEqualTo("own");
          };

      assertThat(leavesValues(use)).isTrue();
    }
  }
}
