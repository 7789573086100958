package io.cornerstone.testkit.junit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** With {@code PER_CLASS}, JUnit creates the test instance before its callbacks for the class. */
class OneInstanceIT {
  /** Next to that of {@link FixedPortIT}, which may run at the same time. */
  private static final int PORT = 32_380;

  private static final TestClusterConfig CONFIG =
      TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm()).withClientPort(PORT);

  @AfterEach
  void thePortIsFreeAgain() {
    assertThat(isListening()).isFalse();
  }

  @Test
  void theConstructorFindsTheClusterOfItsTests() {
    Cases.assertPass(Annotated.class, 1);
  }

  @Test
  void theConstructorFindsTheClusterOfAStaticField() {
    Cases.assertPass(Registered.class, 2);
  }

  abstract static class WritesInItsConstructor {
    WritesInItsConstructor() {
      assertThat(isListening()).as("the cluster runs before the constructor").isTrue();
      try (Client client = Client.connect("127.0.0.1:" + PORT)) {
        client.kv().withTimeout(TestCluster.PATIENCE).put("constructed", "").join();
      }
    }

    @Test
    void findsTheKey(Client client) {
      assertThat(client.kv().get("constructed").join().count()).isOne();
    }
  }

  @TestInstance(PER_CLASS)
  @WithCluster(clientPort = PORT, backend = "jvm")
  static class Annotated extends WritesInItsConstructor {}

  @TestInstance(PER_CLASS)
  static class Registered extends WritesInItsConstructor {
    @RegisterExtension static final ClusterExtension CLUSTER = ClusterExtension.of(CONFIG);

    @Nested
    @TestInstance(PER_CLASS)
    class Inner extends WritesInItsConstructor {}
  }

  @Test
  void aNestedClassFindsTheRestartedClusterOfTheOuterOne() {
    Cases.assertPass(OuterWithCluster.class, 2);
  }

  @WithCluster(clientPort = PORT, backend = "jvm")
  static class OuterWithCluster {
    @Test
    void killsTheMember(TestCluster cluster) {
      cluster.member(0).kill();
    }

    @Nested
    @TestInstance(PER_CLASS)
    class Inner extends WritesInItsConstructor {}
  }

  @Test
  void nestedClassesHaveThePortOneAfterTheOther() {
    Cases.assertPass(OuterWithoutCluster.class, 3);
  }

  @TestInstance(PER_CLASS)
  static class OuterWithoutCluster {
    @Test
    void hasNoCluster() {
      assertThat(isListening()).isFalse();
    }

    @Nested
    @TestInstance(PER_CLASS)
    @WithCluster(clientPort = PORT, backend = "jvm")
    class First extends WritesInItsConstructor {}

    @Nested
    @TestInstance(PER_CLASS)
    @WithCluster(clientPort = PORT, backend = "jvm")
    class Second extends WritesInItsConstructor {}
  }

  @Test
  void aDisabledClassStartsNoCluster() throws IOException {
    // A start would fail, since the port is taken.
    try (ServerSocket _ = new ServerSocket(PORT, 1, InetAddress.getLoopbackAddress())) {
      Cases.assertPass(SwitchedOff.class, 0);
    }
  }

  @Disabled("is the subject of a test")
  @TestInstance(PER_CLASS)
  @WithCluster(clientPort = PORT, backend = "jvm")
  static class SwitchedOff extends WritesInItsConstructor {}

  @Test
  void theClusterOfAMethodStartsAfterTheConstructor() {
    Cases.assertPass(OnAMethod.class, 1);
    Cases.assertPass(OnAMethodOfOneInstance.class, 1);
  }

  static class OnAMethod {
    private final boolean wasListening = isListening();

    @Test
    @WithCluster(clientPort = PORT, backend = "jvm")
    void hasItsCluster() {
      assertThat(wasListening).isFalse();
      assertThat(isListening()).isTrue();
    }
  }

  @TestInstance(PER_CLASS)
  static class OnAMethodOfOneInstance extends OnAMethod {}

  @Test
  void withoutAFixedPortNothingStartsEarly() {
    Cases.assertPass(WithAFreePort.class, 1);
  }

  @TestInstance(PER_CLASS)
  static class WithAFreePort {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(
                TestClusterConfig.DEFAULT
                    .withBackend(new Backend.InJvm())
                    .withServer(server -> {
                      throw new AssertionError("a member starts");
                    }))
            .withIsolation(Isolation.CLUSTER);

    @Test
    void needsNoCluster() {}
  }

  @Test
  void aClusterThatNeedsAnEarlierCallbackStartsAfterIt() throws IOException {
    Cases.assertPass(WithATemporaryFolder.class, 1);
    try (ServerSocket other = new ServerSocket(PORT, 1, InetAddress.getLoopbackAddress())) {
      WithAFreedPort.other = other;
      Cases.assertPass(WithAFreedPort.class, 1);
    }
  }

  @TestInstance(PER_CLASS)
  static class WithATemporaryFolder {
    @TempDir static Path folder;

    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(
            CONFIG.withServer(server ->
                server.withStorage(server.storage().withDataDir(folder.resolve("member")))));

    @Test
    void hasItsCluster() {
      assertThat(isListening()).isTrue();
    }
  }

  @TestInstance(PER_CLASS)
  @ExtendWith(WithAFreedPort.FreesThePort.class)
  @WithCluster(clientPort = PORT, backend = "jvm")
  static class WithAFreedPort {
    static @Nullable ServerSocket other;

    static class FreesThePort implements BeforeAllCallback {
      @Override
      public void beforeAll(ExtensionContext context) throws IOException {
        requireNonNull(other).close();
      }
    }

    @Test
    void hasItsCluster() {
      assertThat(isListening()).isTrue();
    }
  }

  private static boolean isListening() {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), PORT)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
