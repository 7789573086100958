package io.cornerstone.it.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.junit.MachineBackends;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AccessControlIT {
  @Test
  void allMembersDecideAlike() {
    try (TestCluster cluster =
            TestCluster.start(3, server -> server.withAccess(server.access().withBcryptCost(4)));
        Client operator = cluster.newClient()) {
      enable(operator.auth());
      TestMember away = cluster.awaitFollower();
      try (Client root = login(cluster.endpoints(), "root")) {
        for (TestMember member : cluster.members()) {
          assertMayWriteAppOnly(member);
        }
        away.stop();
        root.auth().userRevokeRole("anna", "app").join();
        away.restart();
        cluster.awaitReady();
        for (TestMember member : cluster.members()) {
          try (Client anna = login(List.of(member.endpoint()), "anna")) {
            assertThat(refusal(anna.kv().put("app/a", ""))).isEqualTo(EtcdError.PERMISSION_DENIED);
          }
        }
        root.auth().disable().join();
        cluster.awaitAllApplied(); // A member that lags still requires a login.
        operator.kv().put("other", "").join();
      }
    }
  }

  private static void enable(Auth auth) {
    auth.roleAdd("app").join();
    auth.roleGrant("app", Permission.readWrite(KeyRange.prefix("app/"))).join();
    auth.userAdd("anna", "anna").join();
    auth.userGrantRole("anna", "app").join();
    auth.userAdd("root", "root").join();
    auth.userGrantRole("root", "root").join();
    auth.enable().join();
  }

  @Test
  void aClientCertificateNamesTheUser() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withMembers(1)
            .withBackend(new Backend.InJvm())
            .withTls()
            .withServer(server ->
                server.withClientTls(
                    server
                        .clientTls()
                        .withTrustedCa(TestCertificates.trustedCa())
                        .withRequiredCertificate(true)));
    try (TestCluster cluster = TestCluster.start(config);
        Client root = certified(cluster, "root");
        Client anna = certified(cluster, "anna");
        Client nobody = certified(cluster, "nobody")) {
      // The first TLS handshakes of a JVM may take longer than the default timeout.
      for (Client client : List.of(root, anna, nobody)) {
        client.kv().withTimeout(Duration.ofMinutes(1)).get("connected").join();
      }
      Auth auth = root.auth();
      auth.roleAdd("app").join();
      auth.roleGrant("app", Permission.readWrite(KeyRange.prefix("app/"))).join();
      auth.userAddWithoutPassword("anna").join();
      auth.userGrantRole("anna", "app").join();
      auth.userAddWithoutPassword("root").join();
      auth.userGrantRole("root", "root").join();
      auth.enable().join();
      anna.kv().put("app/a", "").join();
      assertThat(refusal(anna.kv().put("other", ""))).isEqualTo(EtcdError.PERMISSION_DENIED);
      assertThat(refusal(nobody.kv().put("app/a", ""))).isEqualTo(EtcdError.PERMISSION_DENIED);
      assertThat(refusal(nobody.auth().users())).isEqualTo(EtcdError.USER_NOT_FOUND);
      assertThat(auth.users().join().names()).containsExactly("anna", "root");
    }
  }

  static List<String> backends() {
    return MachineBackends.all();
  }

  @ParameterizedTest
  @MethodSource("backends")
  void aClusterCanStartWithAccessControl(String backend) {
    MachineBackends.assumeUsable(backend);
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withAccessControl()
            .withBackend(Backend.parse(backend))
            .withClient(client -> client.withCallTimeout(TestCluster.PATIENCE));
    try (TestCluster cluster = TestCluster.start(config);
        Client root = cluster.newClient();
        Client nobody = Client.connect(cluster.endpoints().get(0));
        Client anna = cluster.newClient("anna", Permission.read(KeyRange.prefix("app/")))) {
      root.kv().put("app/a", "").join();
      assertThat(refusal(nobody.kv().get("app/a"))).isEqualTo(EtcdError.USER_EMPTY);
      assertThat(anna.kv().get("app/a").join().count()).isEqualTo(1);
      assertThat(refusal(anna.kv().put("app/a", ""))).isEqualTo(EtcdError.PERMISSION_DENIED);

      try (Client writer = cluster.newClient("anna", Permission.write(KeyRange.prefix("app/")))) {
        writer.kv().put("app/a", "").join();
        assertThat(refusal(writer.kv().get("app/a"))).isEqualTo(EtcdError.PERMISSION_DENIED);
      }
    }
  }

  @Test
  @WithCluster(accessControl = true, needs = Capability.IN_JVM)
  void aClusterThatHasLostItsDataHasAccessControlAgain(TestCluster cluster, Client client) {
    cluster.faults().wipe(cluster.member(0)).close();

    assertThat(client.auth().withTimeout(TestCluster.PATIENCE).users().join().names())
        .containsExactly("root");
  }

  @Test
  @WithCluster(accessControl = true)
  void aSharedClusterMayHaveAccessControlToo(TestNamespace keys, Client client) {
    client.kv().put("a", "b").join();

    try (Client nobody = Client.connect(keys.endpoints().get(0))) {
      assertThat(refusal(nobody.kv().get(keys.prefix() + "a"))).isEqualTo(EtcdError.USER_EMPTY);
    }
  }

  @Test
  @WithCluster
  void aClusterWithoutAccessControlHasNoUsers(TestCluster cluster) {
    assertThatThrownBy(() -> cluster.newClient("anna"))
        .hasMessageContaining("declare accessControl = true");
  }

  private static Client certified(TestCluster cluster, String user) {
    return Client.connect(
        ClientConfig.DEFAULT
            .withEndpoints(cluster.endpoints())
            .withTls(TestCertificates.client(user)));
  }

  private static void assertMayWriteAppOnly(TestMember member) {
    try (Client anna = login(List.of(member.endpoint()), "anna")) {
      anna.kv().put("app/a", member.name()).join();
      assertThat(anna.kv().get("app/a").join().first()).isPresent();
      assertThat(refusal(anna.kv().put("other", ""))).isEqualTo(EtcdError.PERMISSION_DENIED);
    }
  }

  private static Client login(List<String> endpoints, String user) {
    return Client.connect(
        ClientConfig.DEFAULT.withEndpoints(endpoints).withCredentials(new Credentials(user, user)));
  }

  private static EtcdError refusal(CompletableFuture<?> call) {
    try {
      throw new AssertionError("not refused: " + call.join());
    } catch (CompletionException e) {
      if (e.getCause() instanceof EtcdException refused) {
        return refused.error().orElseThrow();
      }
      throw e;
    }
  }

  @Test
  @WithCluster(accessControl = true)
  void expiredTokensAreRefusedAndClientsLogInAgain(TestCluster cluster, Client root)
      throws Exception {
    root.kv().withTimeout(TestCluster.PATIENCE).put("a", "b").join();
    String login =
        post(cluster, "auth/authenticate", "{\"name\":\"root\",\"password\":\"root\"}", "");
    String token = login.replaceAll("(?s).*\"token\":\"([^\"]+)\".*", "$1");
    assertThat(post(cluster, "auth/user/list", "{}", token)).contains("root");

    cluster.faults().expireTokens(TestClusterConfig.ROOT);

    assertThat(post(cluster, "auth/user/list", "{}", token)).contains("invalid auth token");
    assertThat(root.kv().withTimeout(TestCluster.PATIENCE).get("a").join().count()).isEqualTo(1);
  }

  /** The JDK's HttpClient cannot read the trailers that etcd 3.4 sends with an error. */
  private static String post(TestCluster cluster, String path, String body, String token)
      throws Exception {
    URI uri = URI.create(cluster.endpoints().get(0) + "/v3/" + path);
    HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
    try {
      if (!token.isEmpty()) { // etcd 3.4 refuses an empty header.
        http.setRequestProperty("Authorization", token);
      }
      http.setRequestProperty("Content-Type", "application/json");
      http.setDoOutput(true);
      http.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
      InputStream in =
          http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream();
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      http.disconnect();
    }
  }
}
