package io.cornerstone.it.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.tls.SecretCertificates;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.TlsConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedSecretIT {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  @TempDir Path directory;

  @Test
  void onlyHoldersOfTheSecretAreServed() throws Exception {
    Path file = Files.writeString(directory.resolve("secret"), "\uFEFF" + SECRET + "\r\n");
    try (EmbeddedServer server = start()) {
      server.ready().join();
      String endpoint = server.clientUrls().get(0).getAuthority();
      ClientConfig config =
          ClientConfig.fromProperties(
              Map.of("endpoints", endpoint, "secret-file", file.toString(), "call-timeout", "1m"));
      try (Client client = Client.connect(config)) {
        assertThat(client.kv().put("a", "1").join().revision()).isEqualTo(2);
      }
      for (TlsFiles wrong :
          List.of(TlsFiles.DEFAULT, TlsFiles.DEFAULT.withSharedSecret(SECRET + "0"))) {
        try (Client client =
            Client.connect(config.withTls(wrong).withCallTimeout(Duration.ofMillis(500)))) {
          assertThatThrownBy(client.kv().put("a", "2")::join)
              .hasCauseInstanceOf(EtcdException.class);
        }
      }
      try (Client client = Client.connect(config)) {
        assertThat(client.kv().put("a", "3").join().revision()).isEqualTo(3);
      }
    }
  }

  @Test
  void theServerRefusesACallerThatOnlyKnowsItsCertificate() throws Exception {
    PrivateKeyEntry right = SecretCertificates.derive(SECRET);
    PrivateKeyEntry wrong = SecretCertificates.derive(SECRET + "0");
    try (EmbeddedServer server = start()) {
      server.ready().join();
      assertThat(version(server, right, TlsManagers.key(right))).contains("etcdserver");
      assertThatThrownBy(() -> version(server, right)).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> version(server, right, TlsManagers.key(wrong)))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void aSecretBesideAUrlWithoutEncryptionStopsTheStart() {
    TlsConfig secret = TlsConfig.DEFAULT.withSharedSecret(SECRET);
    ServerConfig plain = ServerConfig.singleMember(directory.resolve("data"));
    ListenerConfig openGateway =
        plain
            .listeners()
            .withClientUrls(List.of(URI.create("https://127.0.0.1:0")))
            .withHttpUrls(List.of(URI.create("http://127.0.0.1:0")));
    for (ServerConfig open :
        List.of(
            plain.withClientTls(secret),
            plain.withPeerTls(secret),
            plain.withClientTls(secret).withListeners(openGateway))) {
      assertThatThrownBy(() -> EmbeddedServer.start(open).close())
          .isInstanceOf(ServerStartException.class)
          .hasMessageContainingAll("shared secret", "http://127.0.0.1:0");
    }
  }

  private static String version(EmbeddedServer server, PrivateKeyEntry trusted, KeyManager... keys)
      throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    TrustManager trust = TlsManagers.trust(List.of(TlsManagers.chain(trusted)));
    context.init(keys, new TrustManager[] {trust}, null);
    HttpsURLConnection connection =
        (HttpsURLConnection)
            server.clientUrls().get(0).resolve("/version").toURL().openConnection();
    connection.setSSLSocketFactory(context.getSocketFactory());
    connection.setHostnameVerifier((host, session) -> host.equals("127.0.0.1"));
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), UTF_8);
    } finally {
      connection.disconnect();
    }
  }

  private EmbeddedServer start() {
    ServerConfig config = ServerConfig.singleMember(directory.resolve("data"));
    ListenerConfig listeners =
        config.listeners().withClientUrls(List.of(URI.create("https://127.0.0.1:0")));
    return EmbeddedServer.start(
        config.withListeners(listeners).withClientTls(TlsConfig.DEFAULT.withSharedSecret(SECRET)));
  }

  /** Members and clients of different releases must derive the same bytes. */
  @Test
  void theCertificateOfASecretNeverChanges() throws Exception {
    byte[] encoded =
        TlsFiles.DEFAULT
            .withSharedSecret(SECRET)
            .sharedSecretKey()
            .orElseThrow()
            .getCertificate()
            .getEncoded();
    assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(encoded)))
        .isEqualTo("1aa6ecef2696870c99b0e1a2ba5476eebe806d1ffc7ad6f824d49f16ee63c138");
  }

  @Test
  void aBadSecretIsRefusedAndNoSecretIsPrinted() {
    assertThatThrownBy(() -> TlsConfig.DEFAULT.withSharedSecret("  tiny secret      "))
        .hasMessageContaining("at least 16 characters")
        .hasMessageNotContaining("tiny");
    assertThatThrownBy(
            () -> ClientConfig.fromProperties(Map.of("secret-file", directory + "/absent")))
        .hasMessageContainingAll("secret-file", "absent");
    assertThat(TlsFiles.DEFAULT.withSharedSecret(SECRET))
        .isEqualTo(TlsFiles.DEFAULT.withSharedSecret(SECRET + "\n"))
        .isNotEqualTo(TlsFiles.DEFAULT)
        .hasToString("TlsFiles[shared secret]");
  }
}
