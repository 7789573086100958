package io.cornerstone.spring;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import io.cornerstone.spring.internal.Clients;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.junit.ClusterExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.util.ReflectionTestUtils;

/** The cluster demands a certificate and a login from each client. */
class SslBundleIT {
  @RegisterExtension
  static final ClusterExtension CLUSTER =
      ClusterExtension.of(
          TestClusterConfig.DEFAULT
              .withTls()
              .withAccessControl()
              .withServer(server ->
                  server.withClientTls(
                      server
                          .clientTls()
                          .withTrustedCa(TestCertificates.trustedCa())
                          .withRequiredCertificate(true)))
              .withClient(client -> client.withTls(TestCertificates.client("root"))));

  private static String[] settings(TestCluster cluster, Path trusted) {
    TlsFiles files = TestCertificates.client("root");
    return new String[] {
      "cornerstone.endpoints=" + cluster.endpoints().get(0).replace("https://", ""),
      "cornerstone.ssl.bundle=etcd",
      "spring.ssl.bundle.pem.etcd.truststore.certificate=" + trusted.toUri(),
      "spring.ssl.bundle.pem.etcd.keystore.certificate="
          + files.certificate().orElseThrow().toUri(),
      "spring.ssl.bundle.pem.etcd.keystore.private-key=" + files.key().orElseThrow().toUri(),
      "cornerstone.username=root",
      "cornerstone.password=root"
    };
  }

  @Test
  void trustsOnlyTheBundleAndFollowsItsRenewal(TestCluster cluster) {
    Path stranger = TestCertificates.client("stranger").certificate().orElseThrow();
    Contexts.bare()
        .withPropertyValues(settings(cluster, stranger))
        .withPropertyValues(
            Stream.of(settings(cluster, TestCertificates.trustedCa()))
                .map(line -> line.replace("pem.etcd", "pem.renewed"))
                .toArray(String[]::new))
        .run(context -> {
          Client client = context.getBean(Coordinator.class).client();
          Contexts.until(
              () -> client.diagnose().join().endpoints().get(0).lastFailure().isPresent());
          assertThat(context.getBean(Coordinator.class).sessions().current()).isEmpty();

          DefaultSslBundleRegistry bundles = context.getBean(DefaultSslBundleRegistry.class);
          bundles.updateBundle("etcd", bundles.getBundle("renewed"));
          Contexts.until(() -> context.getBean(Coordinator.class).sessions().current().isPresent());
        });
  }

  /** Boot watches the files, and the client asks for the bundle in each handshake. */
  @Test
  void presentsARenewedCertificateWithReloadOnUpdate(TestCluster cluster, @TempDir Path directory)
      throws Exception {
    Path certificate = directory.resolve("client.pem");
    Path key = directory.resolve("client.key");
    CertificateTerms terms =
        new CertificateTerms("root", List.of(), Instant.EPOCH, Instant.EPOCH.plusSeconds(1));
    CertificateAuthority authority =
        (CertificateAuthority)
            requireNonNull(
                ReflectionTestUtils.getField(
                    requireNonNull(ReflectionTestUtils.getField(TestCertificates.class, "OF_JVM")),
                    "authority"));
    PrivateKeyEntry expired = authority.issue(terms);
    Files.writeString(certificate, Pem.text(expired.getCertificate()));
    Files.writeString(key, Pem.text(expired.getPrivateKey()));
    Contexts.bare()
        .withPropertyValues(settings(cluster, TestCertificates.trustedCa()))
        .withPropertyValues(
            "spring.ssl.bundle.pem.etcd.keystore.certificate=file:" + certificate,
            "spring.ssl.bundle.pem.etcd.keystore.private-key=file:" + key,
            "spring.ssl.bundle.pem.etcd.reload-on-update=true",
            "spring.ssl.bundle.watch.file.quiet-period=200ms")
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          Contexts.until(() -> lastFailure(coordinator).contains("own certificate expired"));
          assertThat(coordinator.sessions().current()).isEmpty();

          TlsFiles renewed = TestCertificates.client("root");
          Files.copy(renewed.key().orElseThrow(), key, REPLACE_EXISTING);
          Files.copy(renewed.certificate().orElseThrow(), certificate, REPLACE_EXISTING);
          Contexts.until(() -> coordinator.sessions().current().isPresent());
        });
  }

  private static String lastFailure(Coordinator coordinator) {
    return coordinator.client().diagnose().join().endpoints().get(0).lastFailure().orElse("");
  }

  @Test
  void followsAPasswordFile(TestCluster cluster, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("password"), "wrong\n");
    var application =
        Contexts.bare()
            .withPropertyValues(settings(cluster, TestCertificates.trustedCa()))
            .withPropertyValues("cornerstone.password-file=" + file);
    application.run(context ->
        assertThat(Contexts.analysisOf(context)).contains("excludes cornerstone.password"));
    application
        .withPropertyValues("cornerstone.password=")
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          assertThat(coordinator.sessions().current()).isEmpty();
          Files.writeString(file, "root\n");
          Contexts.until(() -> coordinator.sessions().current().isPresent());
        });
  }

  @Test
  void readsTheBundleBeforeAContextExists(TestCluster cluster) {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of(settings(cluster, TestCertificates.trustedCa())).applyTo(environment);
    try (Client client = Clients.connect(Binder.get(environment))) {
      assertThat(client.kv().withTimeout(Duration.ofSeconds(30)).put("a", "b").join().revision())
          .isPositive();
    }
  }

  @Test
  void demandsTheServerNameOfTheProperty(TestCluster cluster) {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of(settings(cluster, TestCertificates.trustedCa()))
        .and("cornerstone.ssl.server-name=other.test")
        .applyTo(environment);
    try (Client client = Clients.connect(Binder.get(environment))) {
      var _ = client.kv().withTimeout(Duration.ofSeconds(30)).get("a");
      Contexts.until(() ->
          client
              .diagnose()
              .join()
              .endpoints()
              .get(0)
              .lastFailure()
              .orElse("")
              .contains("matching other.test"));
    }
  }

  @Test
  void offersOnlyTheProtocolsAndCiphersOfTheBundle(TestCluster cluster) throws Exception {
    assertThat(offerOf(cluster, "options.enabled-protocols=TLSv1.3").getProtocol())
        .isEqualTo("TLSv1.3");
    assertThat(offerOf(cluster, "options.enabled-protocols=TLSv1.2").getProtocol())
        .isEqualTo("TLSv1.2");
    assertThat(offerOf(cluster, "protocol=TLSv1.2").getProtocol()).isEqualTo("TLSv1.2");
    assertThat(
            offerOf(cluster, "options.ciphers=UNKNOWN,TLS_CHACHA20_POLY1305_SHA256")
                .getCipherSuite())
        .isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    assertThatThrownBy(() -> offerOf(cluster, "options.enabled-protocols=TLS13"))
        .hasMessageContaining("none of the protocols [TLS13]");
  }

  private static PemSslBundleProperties serverBundle() {
    TlsFiles files =
        requireNonNull(ReflectionTestUtils.invokeMethod(TestCertificates.class, "member"));
    PemSslBundleProperties bundle = new PemSslBundleProperties();
    bundle.getKeystore().setCertificate(files.certificate().orElseThrow().toUri().toString());
    bundle.getKeystore().setPrivateKey(files.key().orElseThrow().toUri().toString());
    return bundle;
  }

  /** What a client with this setting of its bundle agrees on with a server that accepts all. */
  private static SSLSession offerOf(TestCluster cluster, String setting) throws Exception {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of(settings(cluster, TestCertificates.trustedCa())).applyTo(environment);
    SSLContext tls = PropertiesSslBundle.get(serverBundle()).createSslContext();
    try (ServerSocket server =
        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(30_000);
      TestPropertyValues.of(
              "cornerstone.endpoints=127.0.0.1:" + server.getLocalPort(),
              "spring.ssl.bundle.pem.etcd." + setting)
          .applyTo(environment);
      try (Client client = Clients.connect(Binder.get(environment))) {
        var _ = client.kv().get("a");
        try (SSLSocket socket = (SSLSocket) server.accept()) {
          socket.startHandshake();
          return socket.getSession();
        }
      }
    }
  }

  @Test
  void explainsAWrongPassword(TestCluster cluster) {
    Contexts.bare()
        .withPropertyValues(settings(cluster, TestCertificates.trustedCa()))
        .withPropertyValues("cornerstone.password=secret", "cornerstone.await-cluster=30s")
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains("authentication failed")
                .doesNotContain("secret"));
  }

  @Test
  void refusesAnEndpointThatWouldNotBeEncrypted(TestCluster cluster) {
    Contexts.bare()
        .withPropertyValues(settings(cluster, TestCertificates.trustedCa()))
        .withPropertyValues("cornerstone.endpoints=http://127.0.0.1:" + Ports.free())
        .run(context -> assertThat(Contexts.analysisOf(context)).contains("never encrypted"));
  }

  @Test
  void explainsABundleWithoutItsFile(TestCluster cluster) {
    Contexts.bare()
        .withPropertyValues(
            settings(cluster, TestCertificates.trustedCa().resolveSibling("absent.pem")))
        .run(context -> assertThat(Contexts.analysisOf(context)).contains("absent.pem"));
  }
}
