package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Server and client work with the certificate files that etcd works with. */
class CertificateFilesIT {
  private final TestAuthority authority = new TestAuthority();
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"secp521r1", "Ed25519"})
  void serverAndClientMayHaveAKeyThatOpenSslLacks(String keyType) throws Exception {
    final PrivateKeyEntry entry = authority.issueWithKey(keyType, "both", "127.0.0.1");
    final Path pair = write(entry, entry.getCertificate());

    assertConnects(TlsConfig.DEFAULT.withCertificate(pair, pair), pair);
    assertConnects(TlsConfig.DEFAULT.withCertificate(pair, pair).withTrustedCa(ca()), pair);
  }

  @Test
  void aCertificateMayBeFollowedByABundleInAnyOrder() throws Exception {
    final PrivateKeyEntry entry = authority.issue("both", "127.0.0.1");
    final Certificate root = authority.certificate();
    final Certificate other = new TestAuthority().certificate();
    final Certificate unrelated = new TestAuthority().issue("unrelated").getCertificate();
    final Path pair = write(entry, entry.getCertificate(), unrelated, other, root, root);

    assertConnects(TlsConfig.DEFAULT.withCertificate(pair, pair).withTrustedCa(ca()), pair);
  }

  @Test
  void anUnusableClientCertificateStopsTheStart() throws Exception {
    final PrivateKeyEntry entry = authority.issue("server", "127.0.0.1");
    final Path pair = write(entry, entry.getCertificate());
    final Path missing = directory.resolve("missing.pem");
    final TlsConfig tls =
        TlsConfig.DEFAULT
            .withCertificate(pair, pair)
            .withClientIdentity(new TlsIdentity.Files(missing, pair));

    assertThatThrownBy(() -> start(tls).close())
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining(missing.toString());
  }

  private Path write(PrivateKeyEntry entry, Certificate... certificates) throws Exception {
    return Files.writeString(
        directory.resolve("pair.pem"), Pem.text(certificates) + Pem.text(entry.getPrivateKey()));
  }

  private Path ca() throws Exception {
    return Files.writeString(directory.resolve("ca.pem"), Pem.text(authority.certificate()));
  }

  private static EmbeddedServer start(TlsConfig tls) {
    final List<URI> urls = List.of(URI.create("https://127.0.0.1:0"));
    return EmbeddedServer.start(
        ServerConfig.DEFAULT
            .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls))
            .withClientTls(tls));
  }

  private void assertConnects(TlsConfig tls, Path pair) throws Exception {
    final TlsFiles files = TlsFiles.DEFAULT.withTrustedCa(ca()).withCertificate(pair, pair);
    try (EmbeddedServer server = start(tls)) {
      server.ready().get(60, TimeUnit.SECONDS);
      final ClientConfig config =
          ClientConfig.DEFAULT
              .withEndpoints(List.of(server.clientUrls().get(0).toString()))
              .withTls(files)
              .withCallTimeout(Duration.ofSeconds(20));
      try (Client client = Client.connect(config)) {
        assertThat(client.kv().get(Bytes.of("key")).get().count()).isZero();
      }
    }
  }
}
