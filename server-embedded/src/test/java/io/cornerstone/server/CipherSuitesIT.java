package io.cornerstone.server;

import static io.cornerstone.server.tls.SuiteProbe.ECDHE;
import static io.cornerstone.server.tls.SuiteProbe.PLAIN_RSA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.tls.SuiteProbe;
import io.cornerstone.server.tls.TestAuthority;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port that asks for certificates uses the JDK's TLS, and the others use BoringSSL. */
class CipherSuitesIT {
  private static final List<URI> URLS = List.of(URI.create("https://127.0.0.1:0"));

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final KeyStore.PrivateKeyEntry KEY = rsaKey();

  private static KeyStore.PrivateKeyEntry rsaKey() {
    try {
      return AUTHORITY.issueWithKey("RSA", "server", "127.0.0.1");
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void byDefaultOnlyEcdheIsAccepted(boolean isMutual) throws Exception {
    assertAccepted(tls(isMutual), ECDHE);
  }

  @Test
  void aNamedSuiteIsAccepted() throws Exception {
    final TlsConfig tls = tls(/* isMutual= */ false);

    assertAccepted(tls.withCipherSuites(List.of(ECDHE, PLAIN_RSA)), ECDHE, PLAIN_RSA);
  }

  @Test
  void aPortThatAsksForCertificatesLeavesOutWhatTheJdkHasDisabled() throws Exception {
    final TlsConfig tls = tls(/* isMutual= */ true);

    assertAccepted(tls.withCipherSuites(List.of(ECDHE, PLAIN_RSA)), ECDHE);
  }

  @Test
  void theLogNamesASuiteThatIsLeftOut() throws Exception {
    final List<String> suites = List.of(ECDHE, PLAIN_RSA);

    assertThat(warnings(clients(tls(/* isMutual= */ true).withCipherSuites(suites))))
        .singleElement()
        .asString()
        .contains("client port", PLAIN_RSA, "jdk.tls.disabledAlgorithms")
        .doesNotContain(ECDHE);
    final TlsConfig withBoringSsl = tls(/* isMutual= */ false).withCipherSuites(suites);
    assertThat(warnings(clients(withBoringSsl))).isEmpty();
    assertThat(warnings(peers(withBoringSsl)))
        .singleElement()
        .asString()
        .contains("calls to members", PLAIN_RSA);
  }

  @Test
  void theStartIsRefusedIfNoSuiteIsLeft() throws Exception {
    final TlsConfig tls = tls(/* isMutual= */ true).withCipherSuites(List.of(PLAIN_RSA));

    for (ServerConfig config : List.of(clients(tls), peers(tls))) {
      assertThatThrownBy(() -> warnings(config))
          .isInstanceOf(ServerStartException.class)
          .hasMessageContainingAll(PLAIN_RSA, "ECDHE", "jdk.tls.disabledAlgorithms");
    }
    assertThat(warnings(clients(tls.withProtocols(Set.of("TLSv1.3"))))).isEmpty();
  }

  @Test
  void theStartIsRefusedIfNoProtocolHasASuiteForTheKey() throws Exception {
    final TlsConfig tls =
        tls(/* isMutual= */ true)
            .withProtocols(Set.of("TLSv1.2"))
            .withCipherSuites(List.of("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", PLAIN_RSA));

    assertThatThrownBy(() -> warnings(clients(tls)))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining("no usable cipher suite fits");
  }

  private static List<String> warnings(ServerConfig config) throws Exception {
    return StartWarnings.with("cipher suites", () -> EmbeddedServer.start(config));
  }

  private static ServerConfig clients(TlsConfig tls) {
    return ServerConfig.DEFAULT
        .withClientTls(tls)
        .withListeners(ListenerConfig.DEFAULT.withClientUrls(URLS));
  }

  private static ServerConfig peers(TlsConfig tls) {
    return ServerConfig.DEFAULT
        .withPeerTls(tls)
        .withListeners(ListenerConfig.DEFAULT.withPeerUrls(URLS));
  }

  private static TlsConfig tls(boolean isMutual) {
    final TlsConfig tls = TlsConfig.DEFAULT.withCertificate(KEY);
    return isMutual ? tls.withTrustedCas(List.of(AUTHORITY.certificate())) : tls;
  }

  private void assertAccepted(TlsConfig tls, String... suites) throws Exception {
    final ListenerConfig listeners =
        ListenerConfig.DEFAULT.withClientUrls(URLS).withPeerUrls(URLS).withMetricsUrls(URLS);
    try (EmbeddedServer server =
        EmbeddedServer.start(
            ServerConfig.DEFAULT.withListeners(listeners).withClientTls(tls).withPeerTls(tls))) {
      server.ready().join();
      for (List<URI> port : List.of(server.clientUrls(), server.peerUrls(), server.metricsUrls())) {
        assertThat(SuiteProbe.accepted(port.get(0))).containsExactly(suites);
      }
    }
  }
}
