package io.cornerstone.testkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.URI;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A test turns logins on in the cluster of its class. */
class LoginWarningIT {
  private static final Credentials ROOT = new Credentials("root", "secret");

  private static void turnLoginsOn(Client client) {
    client.auth().userAdd(ROOT.user(), ROOT.password()).join();
    client.auth().userGrantRole(ROOT.user(), "root").join();
    client.auth().enable().join();
  }

  private static Client asRoot(Client client) {
    return Client.connect(client.config().withCredentials(ROOT));
  }

  @WithCluster(isolation = Isolation.CLUSTER)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class LeavesThemOn {
    @Test
    @Order(1)
    void protects(Client client) {
      turnLoginsOn(client);
    }

    @RepeatedTest(2)
    @Order(2)
    void needsALogin(Client client) {
      System.err.println("a later test begins");
      assertThatThrownBy(client.kv().get("a")::join).hasMessageContaining("user name is empty");
      try (Client root = asRoot(client)) {
        root.kv().put("a", "b").join();
      }
    }
  }

  @WithCluster(isolation = Isolation.CLUSTER)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class FollowsTheAdvice {
    @Test
    @Order(1)
    void turnsThemOff(Client client) {
      turnLoginsOn(client);
      try (Client root = asRoot(client)) {
        root.auth().disable().join();
      }
    }

    @Test
    @Order(2)
    @WithCluster(isolation = Isolation.CLUSTER)
    void hasItsOwnCluster(Client client) {
      turnLoginsOn(client);
    }

    @Test
    @Order(3)
    void needsNoLogin(Client client) {
      assertThat(client.kv().get("a").join().kvs()).isEmpty();
    }
  }

  @WithCluster(accessControl = true)
  static class DeclaresThem {
    @RepeatedTest(2)
    void isLoggedIn(TestCluster cluster, Client client) {
      assertThat(client.kv().get("a").join().kvs()).isEmpty();
    }
  }

  /** The settings of its clients exist only while a test runs. */
  static class HasSettingsForEachTest {
    private static Optional<String> prefix = Optional.empty();

    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(
                TestClusterConfig.DEFAULT.withClient(
                    client -> client.withKeyPrefix(prefix.orElseThrow())))
            .withIsolation(Isolation.CLUSTER);

    @BeforeEach
    void setPrefix(TestInfo test) {
      prefix = Optional.of(test.getDisplayName() + "/");
    }

    @AfterEach
    void clearPrefix() {
      prefix = Optional.empty();
    }

    @RepeatedTest(3)
    void turnsThemOnHalfway(Client client, RepetitionInfo repetition) {
      if (repetition.getCurrentRepetition() == 2) {
        turnLoginsOn(client);
      }
      try (Client root = asRoot(client)) {
        assertThat(root.kv().get("a").join().kvs()).isEmpty();
      }
    }
  }

  /** Only the clients that its tests create have a certificate. */
  static class RequiresCertificates {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(
                TestClusterConfig.DEFAULT
                    .withBackend(new Backend.InJvm())
                    .withTls()
                    .withServer(server ->
                        server.withClientTls(
                            server
                                .clientTls()
                                .withTrustedCa(TestCertificates.trustedCa())
                                .withRequiredCertificate(true))))
            .withIsolation(Isolation.CLUSTER);

    @RepeatedTest(2)
    void connects(TestCluster cluster) {
      ClientConfig config = ClientConfig.DEFAULT.withEndpoints(cluster.endpoints());
      try (Client client = Client.connect(config.withTls(TestCertificates.client("anna")))) {
        assertThat(client.kv().get("a").join().kvs()).isEmpty();
      }
    }
  }

  /** Each call goes to another member. */
  @WithCluster(members = 3)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class SwitchesThemAtTwoMembers {
    private static ClientConfig at(TestCluster cluster, int member) {
      return ClientConfig.DEFAULT.withEndpoints(List.of(cluster.member(member).endpoint()));
    }

    @Test
    @Order(1)
    void turnsThemOnAndOff(TestCluster cluster) {
      try (Client first = Client.connect(at(cluster, 0))) {
        turnLoginsOn(first);
      }
      try (Client second = Client.connect(at(cluster, 1))) {
        cluster.await(
            "logins at the second member",
            () -> second.kv().get("a").handle((found, refusal) -> refusal != null).join());
        try (Client root = asRoot(second)) {
          root.auth().disable().join();
        }
      }
      cluster.awaitAllApplied();
    }

    @Test
    @Order(2)
    void needsNoLogin(Client client) {
      assertThat(client.kv().get("a").join().kvs()).isEmpty();
    }
  }

  /** In this JVM, since a container cannot be wiped, and its start asks for health over HTTP. */
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class EndsUpWithoutThem {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm()))
            .withIsolation(Isolation.CLUSTER);

    @Test
    @Order(1)
    void isRefused(Client client) {
      assertThatThrownBy(client.auth().enable()::join).hasMessageContaining("root user");
    }

    @Test
    @Order(2)
    void wipesTheData(TestCluster cluster, Client client) {
      turnLoginsOn(client);
      cluster.faults().wipeAll();
    }

    @Test
    @Order(3)
    void needsNoLogin(Client client) {
      assertThat(client.kv().get("a").join().kvs()).isEmpty();
    }
  }

  static class CountsReads {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm()))
            .withIsolation(Isolation.CLUSTER);

    @RepeatedTest(3)
    void findsNone(TestCluster cluster) throws IOException {
      URL metrics = URI.create(cluster.endpoints().get(0) + "/metrics").toURL();
      try (InputStream text = metrics.openStream()) {
        assertThat(new String(text.readAllBytes(), UTF_8).lines())
            .contains("etcd_mvcc_range_total 0");
      }
    }
  }

  static class LeavesThemOnWithTls {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm()).withTls())
            .withIsolation(Isolation.CLUSTER);

    @RepeatedTest(2)
    void turnsThemOnFirst(Client client, RepetitionInfo repetition) {
      if (repetition.getCurrentRepetition() == 1) {
        turnLoginsOn(client);
      }
    }
  }

  private static List<String> logOf(Class<?> tests, int count) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      Cases.assertPass(tests, count);
    } finally {
      System.setErr(before);
    }
    return log.toString(UTF_8)
        .lines()
        .filter(line -> line.matches(".*(logins are|a later test begins|is unreachable).*"))
        .toList();
  }

  @Test
  void warnsOnceBeforeTheNextTestAndLeavesTheLoginsOn() {
    List<String> log = logOf(LeavesThemOn.class, 3);

    assertThat(log).hasSize(3);
    assertThat(log.get(0)).contains("after the test protects", "user name is empty");
  }

  @Test
  void isQuietIfTheLaterTestsCanWork() {
    assertThat(logOf(FollowsTheAdvice.class, 3)).isEmpty();
    assertThat(logOf(DeclaresThem.class, 2)).isEmpty();
    assertThat(logOf(SwitchesThemAtTwoMembers.class, 2)).isEmpty();
    assertThat(logOf(EndsUpWithoutThem.class, 3))
        .filteredOn(line -> line.contains("logins"))
        .isEmpty();
  }

  @Test
  void sendsNoRequestOfItsOwn() {
    Cases.assertPass(CountsReads.class, 3);
  }

  @Test
  void warnsWithTlsToo() {
    assertThat(logOf(LeavesThemOnWithTls.class, 2))
        .singleElement()
        .asString()
        .contains("after the test turnsThemOnFirst");
  }

  @Test
  void doesNotNeedTheSettingsOfTheClientsBetweenTests() {
    assertThat(logOf(HasSettingsForEachTest.class, 3)).isEmpty();
  }

  @Test
  void doesNotUseTheHttpHandlersOfTheJvm() {
    CookieHandler before = CookieHandler.getDefault();
    CookieHandler.setDefault(
        new CookieManager() {
          @Override
          public Map<String, List<String>> get(URI uri, Map<String, List<String>> headers) {
            throw new AssertionError("no test has asked for " + uri);
          }
        });
    try {
      Cases.assertPass(EndsUpWithoutThem.class, 3);
    } finally {
      CookieHandler.setDefault(before);
    }
  }

  @Test
  void doesNotConnectWhereItsClientCouldBeRefused() {
    assertThat(logOf(RequiresCertificates.class, 2)).isEmpty();
  }
}
