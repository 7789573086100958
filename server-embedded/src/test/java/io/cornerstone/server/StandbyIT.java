package io.cornerstone.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter and a standby between which only the peer port is open. */
class StandbyIT {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final ClientConfig PATIENT = ClientConfig.DEFAULT.withCallTimeout(DEADLINE);

  private final List<Integer> ports = FreePorts.some(5);
  private final JoinConfig join = JoinConfig.of("127.0.0.1:" + ports.get(0)).withVoters(1);
  private final List<ClusterInstance> started = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();

  @AfterEach
  void stop() {
    clients.forEach(Client::close);
    started.forEach(ClusterInstance::kill);
  }

  @Test
  void theClientOfAStandbyWorksAndGoesOnWhenTheVoteMovesToIt() {
    final Client client =
        client(startBoth(join.withSecret("0123456789abcdef-of-a-test"), config -> config), PATIENT);
    final String large = "x".repeat(1 << 20);
    get(client.kv().put("key", large));
    assertThat(get(client.kv().get("key")).kvs().get(0).value().utf8()).isEqualTo(large);
    assertThatThrownBy(() -> get(client.kv().put("key", large.repeat(3))))
        .hasMessageContaining("large");

    started.get(0).close();
    assertThat(get(client.kv().get("key")).count()).isEqualTo(1);
  }

  @Test
  void itPassesAccessControlAndThePeerCertificateNamesNoUser() {
    final TestAuthority peers = new TestAuthority();
    final TestAuthority users = new TestAuthority();
    final TlsConfig peerTls =
        TlsConfig.DEFAULT
            .withCertificate(peers.issue("root", "127.0.0.1"))
            .withTrustedCas(List.of(peers.certificate()));
    final TlsConfig clientTls =
        TlsConfig.DEFAULT
            .withCertificate(users.issue("server", "127.0.0.1"))
            .withTrustedCas(List.of(users.certificate()))
            .withRequiredCertificate(true);
    final ClusterInstance standby =
        startBoth(join, config -> config.withPeerTls(peerTls).withClientTls(clientTls));
    final Client anonymous = client(standby, PATIENT);
    get(anonymous.auth().userAdd("root", "password"));
    get(anonymous.auth().userGrantRole("root", "root"));
    get(anonymous.auth().enable());

    assertThatThrownBy(() -> get(anonymous.kv().put("key", "value")))
        .hasMessageContaining("user name is empty");
    get(
        client(standby, PATIENT.withCredentials(new Credentials("root", "password")))
            .kv()
            .put("key", "value"));
  }

  @Test
  void aPeerPortWithoutCredentialsIsNoWayAroundTheCertificatesOfClients(@TempDir Path folder)
      throws IOException, GeneralSecurityException {
    final TestAuthority users = new TestAuthority();
    final TlsConfig clientTls =
        TlsConfig.DEFAULT
            .withCertificate(users.issue("server", "127.0.0.1"))
            .withTrustedCas(List.of(users.certificate()));
    for (int i = 0; i < 2; i++) {
      started.add(ClusterInstance.start(join, ServerConfig.DEFAULT.withClientTls(clientTls)));
      get(started.get(i).ready());
    }
    final Path ca = folder.resolve("ca.pem");
    final Path certificate = folder.resolve("user.pem");
    final Path key = folder.resolve("user.key");
    Files.writeString(ca, Pem.text(users.certificate()));
    TestAuthority.write(certificate, key, users.issue("user"));
    final TlsFiles user = TlsFiles.DEFAULT.withTrustedCa(ca).withCertificate(certificate, key);
    for (ClusterInstance instance : started) {
      get(client(instance, PATIENT.withTls(user)).kv().put("key", "value"));
    }

    final ManagedChannel stranger =
        NettyChannelBuilder.forAddress("127.0.0.1", ports.get(0)).usePlaintext().build();
    try {
      final KVGrpc.KVBlockingStub kv =
          KVGrpc.newBlockingStub(stranger)
              .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS);
      assertThatThrownBy(() -> kv.range(RangeRequest.getDefaultInstance()))
          .hasMessageContaining("unknown service");
    } finally {
      stranger.shutdownNow();
    }
  }

  @Test
  void bothExportTheFailureTolerance() {
    final ClusterInstance standby = startBoth(join.withZone("east"), config -> config);
    assertThat(standby.failureTolerance()).contains(new FailureTolerance(0, 0, 0));
    assertThat(metrics(1)).contains("cornerstone_failure_tolerance{of=\"zones\"} 0");
    assertThat(metrics(0))
        .contains("cornerstone_failure_tolerance{of=\"voters\"} 0", "etcd_server_has_leader 1");
    assertThat(metrics(1))
        .contains("cornerstone_failure_tolerance{of=\"hosts\"} 0", "jvm_")
        .doesNotContain("etcd_server");

    started.get(0).kill();
    Waits.until(
        "the gauge without a leader", DEADLINE, () -> metrics(1).contains("{of=\"voters\"} -1"));
    assertThat(metrics(1)).contains("{of=\"zones\"} -1");
    assertThat(standby.failureTolerance()).isEmpty();
    assertThat(standby.stopped()).as("in an outage of the cluster").isNotDone();
  }

  /** Returns the standby. Nothing listens at the client URL that both advertise. */
  private ClusterInstance startBoth(JoinConfig settings, UnaryOperator<ServerConfig> security) {
    for (int i = 0; i < 2; i++) {
      final ListenerConfig listeners =
          ListenerConfig.DEFAULT
              .withMetricsUrls(List.of(url(1 + i)))
              .withAdvertisedClientUrls(List.of(url(3 + i)));
      started.add(
          ClusterInstance.start(
              settings, security.apply(ServerConfig.DEFAULT.withListeners(listeners))));
      get(started.get(i).ready());
    }
    return started.get(1);
  }

  private URI url(int port) {
    return URI.create("http://127.0.0.1:" + ports.get(port));
  }

  private String metrics(int instance) {
    try (InputStream body = url(1 + instance).resolve("/metrics").toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Client client(ClusterInstance instance, ClientConfig config) {
    clients.add(instance.newClient(config));
    return clients.getLast();
  }

  private static <T> T get(CompletableFuture<T> future) {
    return Waits.get(future, DEADLINE);
  }
}
