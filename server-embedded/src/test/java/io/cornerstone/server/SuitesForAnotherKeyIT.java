package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.tls.TestAuthority;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cipher suites that do not fit the server's key leave TLS 1.3, and cause a warning. */
class SuitesForAnotherKeyIT {
  private final TestAuthority authority = new TestAuthority();

  @ParameterizedTest
  @CsvSource({
    "secp256r1, RSA_WITH_AES_128_GCM_SHA256, false, 1",
    "RSA, ECDSA_WITH_AES_128_GCM_SHA256, false, 1",
    "RSA, ECDSA_WITH_AES_128_GCM_SHA256, true, 1",
    "RSA, ECDSA_WITH_AES_128_GCM_SHA256 RSA_WITH_RC4_128_SHA, false, 1",
    "Ed25519, RSA_WITH_AES_128_GCM_SHA256, false, 1",
    "Ed25519, ECDSA_WITH_AES_128_GCM_SHA256, false, 0",
    "secp256r1, ECDSA_WITH_AES_128_GCM_SHA256, false, 0",
    "RSA, RSA_WITH_AES_128_GCM_SHA256, false, 0",
    "RSA, RSA_WITH_AES_128_GCM_SHA256, true, 0",
  })
  void tls13IsServed(String keyType, String suites, boolean isMutual, int warnings)
      throws Exception {
    final TlsConfig tls =
        TlsConfig.DEFAULT
            .withCertificate(authority.issueWithKey(keyType, "server", "127.0.0.1"))
            .withCipherSuites(Stream.of(suites.split(" ")).map("TLS_ECDHE_"::concat).toList());
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withListeners(
                ListenerConfig.DEFAULT.withClientUrls(List.of(URI.create("https://127.0.0.1:0"))))
            .withClientTls(isMutual ? tls.withTrustedCas(List.of(authority.certificate())) : tls);
    final List<String> lines =
        StartWarnings.with(
            "TLS 1.2 cannot work",
            () -> {
              try (EmbeddedServer server = EmbeddedServer.start(config)) {
                server.ready().join();
                assertThat(handshake(server.clientUrls().get(0), "TLSv1.3")).isEqualTo("TLSv1.3");
                if (warnings == 0) {
                  assertThat(handshake(server.clientUrls().get(0), "TLSv1.2")).isEqualTo("TLSv1.2");
                }
                return server;
              }
            });
    assertThat(lines).hasSize(warnings);
  }

  private String handshake(URI url, String protocol) throws Exception {
    final var sockets = authority.client(authority.issue("caller")).getSocketFactory();
    try (var socket = (SSLSocket) sockets.createSocket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(60_000);
      socket.setEnabledProtocols(new String[] {protocol});
      socket.startHandshake();
      return socket.getSession().getProtocol();
    }
  }
}
