package io.cornerstone.server;

import static io.cornerstone.server.tls.SuiteProbe.ECDHE;
import static io.cornerstone.server.tls.SuiteProbe.PLAIN_RSA;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.tls.SuiteProbe;
import io.cornerstone.server.tls.TestAuthority;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port that asks for certificates uses the JDK's TLS, and the others use BoringSSL. */
class CipherSuitesIT {
  private final TestAuthority authority = new TestAuthority();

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

  private TlsConfig tls(boolean isMutual) throws Exception {
    final TlsConfig tls =
        TlsConfig.DEFAULT.withCertificate(authority.issueWithKey("RSA", "server", "127.0.0.1"));
    return isMutual ? tls.withTrustedCas(List.of(authority.certificate())) : tls;
  }

  private void assertAccepted(TlsConfig tls, String... suites) throws Exception {
    final List<URI> urls = List.of(URI.create("https://127.0.0.1:0"));
    final ListenerConfig listeners =
        ListenerConfig.DEFAULT.withClientUrls(urls).withPeerUrls(urls).withMetricsUrls(urls);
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
