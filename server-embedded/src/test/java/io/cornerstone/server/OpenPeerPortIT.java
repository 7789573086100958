package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer port that admits callers whom the client port refuses stops the start, or warns. */
class OpenPeerPortIT {
  private static final String TEXT = "at the peer port";
  private static final List<URI> HTTP = List.of(URI.create("http://127.0.0.1:0"));
  private static final List<URI> HTTPS = List.of(URI.create("https://127.0.0.1:0"));
  private static final ListenerConfig ENCRYPTED =
      ListenerConfig.DEFAULT.withClientUrls(HTTPS).withPeerUrls(HTTPS);
  private static final ListenerConfig EXPOSED =
      ENCRYPTED.withPeerUrls(List.of(URI.create("https://0.0.0.0:0")));
  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final TlsConfig OPEN =
      TlsConfig.DEFAULT.withCertificate(AUTHORITY.issue("server", "127.0.0.1"));
  private static final TlsConfig MUTUAL = OPEN.withTrustedCas(List.of(AUTHORITY.certificate()));
  private static final TlsConfig NAMES = MUTUAL.withAllowedNames(Set.of("server"));
  private static final TlsConfig HOSTS = MUTUAL.withAllowedHosts(Set.of("127.0.0.1"));

  @TempDir private Path directory;

  @Test
  void beyondLoopbackTheStartIsRefused() throws Exception {
    final TlsConfig revoking = revoking(MUTUAL);
    assertThatThrownBy(() -> member(EXPOSED, NAMES, MUTUAL))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContainingAll(TEXT, "peerTls.withAllowedNames");
    assertThatThrownBy(() -> member(EXPOSED, revoking, MUTUAL))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContainingAll(TEXT, "peerTls.withRevocationList");
    assertThat(member(EXPOSED, revoking, revoking)).isEmpty();
    assertThat(member(EXPOSED, MUTUAL, MUTUAL)).isEmpty();
    assertThat(member(EXPOSED.withPeerUrls(List.of(URI.create("http://0.0.0.0:0"))), NAMES, MUTUAL))
        .isEmpty();
  }

  @Test
  void anInstanceIsRefusedToo() throws Exception {
    final String address = "127.0.0.1:" + FreePorts.one();
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withStorage(StorageConfig.DEFAULT.withDataDir(directory.resolve("data")))
            .withListeners(
                EXPOSED.withAdvertisedPeerUrls(List.of(URI.create("https://" + address))))
            .withClientTls(revoking(MUTUAL))
            .withPeerTls(MUTUAL);
    assertThatThrownBy(
            () -> ClusterInstance.start(JoinConfig.of(address).withVoters(1), config).close())
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining("peerTls.withRevocationList");
  }

  @Test
  void anAllowListNeedsAnAllowListForPeers() throws Exception {
    for (TlsConfig peers : List.of(MUTUAL, revoking(MUTUAL))) {
      for (TlsConfig clients : List.of(NAMES, revoking(HOSTS))) {
        assertThat(member(ENCRYPTED, clients, peers))
            .singleElement()
            .asString()
            .contains("allow list", "peerTls.withAllowedNames");
      }
    }
    assertThat(member(ENCRYPTED, NAMES, HOSTS)).isEmpty();
    assertThat(member(ENCRYPTED, HOSTS, NAMES)).isEmpty();
  }

  @Test
  void aRevocationListNeedsEitherListForPeers() throws Exception {
    assertThat(member(ENCRYPTED, revoking(MUTUAL), MUTUAL))
        .singleElement()
        .asString()
        .contains("revocation list", "peerTls.withRevocationList");
    assertThat(member(ENCRYPTED, revoking(MUTUAL), revoking(MUTUAL))).isEmpty();
    assertThat(member(ENCRYPTED, revoking(MUTUAL), NAMES)).isEmpty();
  }

  @Test
  void theCertificatesOfTheCasDecide() throws Exception {
    final X509Certificate other = new TestAuthority().certificate(); // It has the same name.
    final Path bundle = directory.resolve("bundle.pem");
    Files.writeString(bundle, Pem.text(other, AUTHORITY.certificate()));
    assertThat(member(ENCRYPTED, NAMES, OPEN.withTrustedCa(bundle))).hasSize(1);
    assertThat(member(ENCRYPTED, NAMES, OPEN.withTrustedCas(List.of(other)))).isEmpty();
  }

  @Test
  void aCaThatThePeersCaHasIssuedCounts() throws Exception {
    final var issued = (X509Certificate) AUTHORITY.issue("intermediate").getCertificate();
    assertThat(member(ENCRYPTED, NAMES.withTrustedCas(List.of(issued)), MUTUAL)).hasSize(1);
    assertThat(member(ENCRYPTED, NAMES, OPEN.withTrustedCas(List.of(issued)))).isEmpty();
  }

  @Test
  void theTrustStoreOfTheJvmCountsAsACa() throws Exception {
    final TlsConfig jvm = OPEN.withRequiredCertificate(true);
    final TlsConfig names = jvm.withAllowedNames(Set.of("a"));
    assertThat(member(ENCRYPTED, names, MUTUAL)).isEmpty();
    final X509Certificate known = TlsManagers.trust(null).getAcceptedIssuers()[0];
    assertThat(member(ENCRYPTED, names, OPEN.withTrustedCas(List.of(known)))).hasSize(1);
  }

  @Test
  void otherSetUpsGetNoWarning() throws Exception {
    final TlsConfig secret = TlsConfig.DEFAULT.withSharedSecret("0123456789abcdef");
    assertThat(member(ENCRYPTED, MUTUAL, MUTUAL)).isEmpty();
    assertThat(member(ENCRYPTED, NAMES, secret)).isEmpty();
    assertThat(member(ENCRYPTED, revoking(secret), secret)).isEmpty();
    assertThat(member(ENCRYPTED.withPeerUrls(HTTP), NAMES, MUTUAL)).isEmpty();
    assertThat(member(ENCRYPTED.withClientUrls(HTTP), NAMES, MUTUAL)).isEmpty();
  }

  @Test
  void anInstanceWarnsOnce() throws Exception {
    final JoinConfig join = JoinConfig.of("127.0.0.1:" + FreePorts.one()).withVoters(1);
    final ServerConfig config = ServerConfig.DEFAULT.withClientTls(NAMES).withPeerTls(MUTUAL);
    assertThat(StartWarnings.with(TEXT, () -> ClusterInstance.start(join, config))).hasSize(1);
  }

  private TlsConfig revoking(TlsConfig tls) throws Exception {
    final Instant now = Instant.now();
    final CertificateTerms terms = CertificateTerms.from(now, Duration.ofDays(1), "ca", List.of());
    final byte[] list =
        CertificateAuthority.create(new SecureRandom(), terms)
            .revoke(List.of(AUTHORITY.certificate()), now, now.plusSeconds(3600))
            .getEncoded();
    return tls.withRevocationList(Files.write(directory.resolve("crl"), list));
  }

  private static List<String> member(ListenerConfig on, TlsConfig clients, TlsConfig peers)
      throws Exception {
    final ServerConfig config =
        ServerConfig.DEFAULT.withListeners(on).withClientTls(clients).withPeerTls(peers);
    return StartWarnings.with(TEXT, () -> EmbeddedServer.start(config));
  }
}
