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
import java.io.File;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Netty's map of thread-local values refers to the class loader of the application. On a thread of
 * an application server, it would keep that loader after the application has been closed.
 */
final class NettyLocalsIT {
  /** Stays open, since the test kit in it has shutdown hooks. */
  private static ClassLoader deployed;

  @TempDir private Path folder;

  @BeforeAll
  static void deploy() throws MalformedURLException {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    deployed = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  /** Calls a method of an {@link Application} that has a class loader of its own. */
  private boolean leavesValues(String use) throws Exception {
    Method method =
        deployed.loadClass(Application.class.getName()).getDeclaredMethod(use, Path.class);
    method.setAccessible(true);
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(deployed);
    try {
      return Boolean.TRUE.equals(method.invoke(null, folder));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Test
  void aCallThatConnects() throws Exception {
    assumeTrue(Epoll.isAvailable(), "Unix sockets are not supported here");

    assertThat(leavesValues("aCallThatConnects")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"aLargeRequest", "aClientWithTls", "membersWithTls", "anInstanceWithASecret"})
  void noValuesStay(String use) throws Exception {
    assertThat(leavesValues(use)).isFalse();
  }

  @Test
  void theValuesOfOtherCodeStay() throws Exception {
    assertThat(leavesValues("besideOtherValues")).isTrue();
  }

  /** Building the values again for each large request would cost time, and free no loader. */
  @Test
  void theValuesStayOnTheClassPath() throws Exception {
    assertThat(Application.aLargeRequest(folder)).isTrue();
  }

  @Test
  void theValuesStayOnAThreadWhoseClassKeepsTheLoader() throws Exception {
    assertThat(leavesValues("onItsOwnThread")).isTrue();
  }

  /** Each use returns whether Netty has values on the calling thread afterwards. */
  static final class Application {
    private static final TestClusterConfig IN_JVM =
        TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm());
    private static final String LARGE = "x".repeat(100_000);

    private Application() {}

    private static final class OwnThread extends Thread {
      OwnThread(Runnable code) {
        super(code);
      }
    }

    private static boolean leavesValues(Runnable code) throws Exception {
      return leavesValues(Thread::new, code);
    }

    private static boolean leavesValues(Function<Runnable, Thread> threads, Runnable code)
        throws Exception {
      FutureTask<Boolean> task =
          new FutureTask<>(() -> {
            code.run();
            return InternalThreadLocalMap.getIfSet() != null;
          });
      threads.apply(task).start();
      return task.get();
    }

    private static void putLarge(Client client) {
      client.kv().withTimeout(TestCluster.PATIENCE).put("a", LARGE).join();
    }

    /** Without a lookup, the thread of the first call always sets up the connection. */
    static boolean aCallThatConnects(Path folder) throws Exception {
      try (Client client = Client.connect("unix://" + folder.resolve("absent"))) {
        return leavesValues(() ->
            assertThatThrownBy(client.kv().withTimeout(Duration.ofMillis(500)).get("a")::join)
                .isInstanceOf(CompletionException.class));
      }
    }

    static boolean aLargeRequest(Path unused) throws Exception {
      return putsOn(Thread::new);
    }

    static boolean onItsOwnThread(Path unused) throws Exception {
      return putsOn(OwnThread::new);
    }

    private static boolean putsOn(Function<Runnable, Thread> threads) throws Exception {
      try (TestCluster cluster = TestCluster.start(IN_JVM);
          Client client = cluster.newClient()) {
        putLarge(client);
        return leavesValues(threads, () -> putLarge(client));
      }
    }

    static boolean aClientWithTls(Path unused) throws Exception {
      try (TestCluster cluster = TestCluster.start(IN_JVM.withTls())) {
        return leavesValues(() -> {
          try (Client client = cluster.newClient()) {
            putLarge(client);
          }
        });
      }
    }

    static boolean membersWithTls(Path unused) throws Exception {
      return leavesValues(() -> TestCluster.start(IN_JVM.withMembers(3).withTls()).close());
    }

    static boolean anInstanceWithASecret(Path folder) throws Exception {
      List<String> all = Stream.generate(() -> "127.0.0.1:" + FreePorts.one()).limit(3).toList();
      JoinConfig join =
          JoinConfig.of(String.join(",", all)).withSecret("0123456789abcdef".repeat(4));
      ServerConfig config =
          ServerConfig.singleMember(folder)
              .withListeners(
                  ListenerConfig.DEFAULT.withPeerUrls(
                      List.of(URI.create("https://" + all.get(0)))));
      return leavesValues(() -> ClusterInstance.start(join, config).close());
    }

    static boolean besideOtherValues(Path unused) throws Exception {
      FastThreadLocal<String> own = new FastThreadLocal<>();
      try (TestCluster cluster = TestCluster.start(IN_JVM);
          Client client = cluster.newClient()) {
        return leavesValues(() -> {
          own.set("own");
          putLarge(client);
          assertThat(own.get()).isEqualTo("own");
        });
      }
    }
  }
}
