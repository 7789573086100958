package io.cornerstone.it.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The timeout of a lock says why the client has no session. */
class NoSessionCauseIT {
  private static final Duration WAIT = Duration.ofMillis(10);

  private static TestCluster cluster;

  @TempDir private Path directory;

  @BeforeAll
  static void start() {
    cluster =
        TestCluster.start(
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
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aWrongPassword() {
    assertCause(
        config().withCredentials(new Credentials("root", "wrong")), "authentication failed");
  }

  @Test
  void anUntrustedServer() {
    assertCause(config().withTls(TlsFiles.DEFAULT), "the certificate of the server is not trusted");
  }

  @Test
  void aWrongServerName() {
    assertCause(
        config().withTls(config().tls().withServerName("other.test")), "not valid for this host");
  }

  @Test
  void noClientCertificate() {
    assertCause(
        config().withTls(TlsFiles.DEFAULT.withTrustedCa(TestCertificates.trustedCa())),
        "client certificate");
  }

  @Test
  void anExpiredClientCertificate() throws Exception {
    Instant end = Instant.parse("2020-01-01T00:00:00Z");
    // The client presents only a certificate whose issuer has a name that the server accepts.
    PrivateKeyEntry expired =
        CertificateAuthority.create(
                new SecureRandom(),
                new CertificateTerms("test authority", List.of(), Instant.EPOCH, end))
            .issue(new CertificateTerms("root", List.of(), Instant.EPOCH, end));
    Path both =
        Files.writeString(
            directory.resolve("both.pem"),
            Pem.text(expired.getCertificate()) + Pem.text(expired.getPrivateKey()));
    assertCause(
        config().withTls(config().tls().withCertificate(both, both)),
        "the client's own certificate expired at " + end);
  }

  @Test
  void aWaitForTheSessionItself() {
    ClientConfig config =
        config()
            .withEndpoints(List.of(cluster.endpoints().get(0).replace("https", "http")))
            .withCallTimeout(Duration.ofMillis(200));
    try (Coordinator coordinator = Coordinator.connect(config)) {
      Eventually.holds(() ->
          String.valueOf(
                  catchThrowable(() -> coordinator.doubleBarrier("a", 2).async()).getMessage())
              .matches("no session with the cluster within [^:]+: .*use https://.*"));
    }
  }

  private static ClientConfig config() {
    return ClientConfig.DEFAULT
        .withEndpoints(cluster.endpoints())
        .withTls(TestCertificates.client("root"))
        .withCallTimeout(Duration.ofMinutes(1));
  }

  private static void assertCause(ClientConfig config, String cause) {
    try (Coordinator coordinator = Coordinator.connect(config)) {
      Eventually.holds(() -> {
        Throwable late = catchThrowable(() -> coordinator.lock("a").acquire(WAIT));
        assertThat(late)
            .isInstanceOf(TimeoutException.class)
            .hasMessageContaining("there is no session with the cluster");
        return String.valueOf(late.getMessage()).contains(cause);
      });
    }
  }
}
