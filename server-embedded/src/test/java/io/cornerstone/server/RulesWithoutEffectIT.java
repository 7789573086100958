package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.tls.TestAuthority;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A rule for callers that has no effect stops the start, or gets one warning where it is safe. */
class RulesWithoutEffectIT {
  private static final String HTTP = "http://127.0.0.1:0";
  private static final String EXPOSED = "http://0.0.0.0:0";
  private static final String HTTPS = "https://127.0.0.1:0";
  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final List<X509Certificate> CAS = List.of(AUTHORITY.certificate());
  private static final TlsConfig OPEN =
      TlsConfig.DEFAULT.withCertificate(AUTHORITY.issue("server", "127.0.0.1"));
  private static final TlsConfig MUTUAL = OPEN.withTrustedCas(CAS);
  private static final TlsConfig AUTO =
      TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1));

  static Stream<Arguments> refused() {
    final Set<String> names = Set.of("a");
    final TlsConfig required = OPEN.withRequiredCertificate(true);
    final TlsConfig revoking = OPEN.withRevocationList(Path.of("crl"));
    return Stream.of(
        Arguments.of(OPEN.withAllowedNames(names), HTTPS, "withAllowedNames", "withTrustedCa"),
        Arguments.of(OPEN.withAllowedHosts(names), HTTPS, "withAllowedHosts", "withTrustedCa"),
        Arguments.of(revoking, HTTPS, "withRevocationList", "withTrustedCa"),
        Arguments.of(AUTO.withAllowedHosts(names), HTTPS, "withAllowedHosts", "withCertificate"),
        Arguments.of(AUTO.withTrustedCas(CAS), HTTPS, "withTrustedCas", "withCertificate"),
        Arguments.of(required, HTTPS, "withRequiredCertificate", "withTrustedCa"),
        Arguments.of(required, EXPOSED, "withRequiredCertificate", "withCertificate"),
        Arguments.of(revoking, HTTP + " " + EXPOSED, "withRevocationList", "withCertificate"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void bothPortsRefuseAndNameTheRemedy(TlsConfig tls, String urls, String rule, String remedy) {
    assertThatThrownBy(() -> member(clients(tls, urls)))
        .isInstanceOf(ServerStartException.class)
        .hasMessageStartingWith("clientTls." + rule)
        .hasMessageContaining("clientTls." + remedy);
    assertThatThrownBy(() -> member(peers(tls, urls)))
        .isInstanceOf(ServerStartException.class)
        .hasMessageStartingWith("peerTls." + rule)
        .hasMessageContaining("peerTls." + remedy);
  }

  @Test
  void anEmptyListOfCasIsRefused() {
    assertThatThrownBy(() -> MUTUAL.withTrustedCas(List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("trustedCas must have a certificate");
  }

  /** It verifies the members that this one calls. */
  @Test
  void onlyTheCaOfPeersMayStandBesideAnExposedPlainUrl() throws Exception {
    assertThat(member(peers(MUTUAL, EXPOSED))).hasSize(1);
    assertThatThrownBy(() -> member(clients(MUTUAL, EXPOSED)))
        .hasMessageContainingAll("clientTls.withTrustedCas", "ListenerConfig.withClientUrls");
  }

  static Stream<Arguments> rules() {
    final Set<String> names = Set.of("a");
    return Stream.of(
        Arguments.of(MUTUAL, HTTP, "withTrustedCas", HTTP),
        Arguments.of(OPEN.withRequiredCertificate(true), HTTP, "withRequiredCertificate", HTTP),
        Arguments.of(OPEN.withRevocationList(Path.of("crl")), HTTP, "withRevocationList", HTTP),
        Arguments.of(
            MUTUAL.withRequiredCertificate(true).withAllowedNames(names),
            HTTPS + " http://localhost:0",
            "withTrustedCas",
            "of http://localhost:0,"));
  }

  @ParameterizedTest
  @MethodSource("rules")
  void bothPortsNameTheRuleAndTheReason(TlsConfig tls, String urls, String rule, String reason)
      throws Exception {
    assertThat(member(clients(tls, urls)))
        .singleElement()
        .asString()
        .startsWith("clientTls." + rule + " has no effect on callers")
        .contains(reason);
    assertThat(member(peers(tls, urls)))
        .singleElement()
        .asString()
        .startsWith("peerTls." + rule + " has no effect on callers")
        .contains(reason);
  }

  @Test
  void anEncryptedUrlForMetricsDoesNotCountForTheClientPort() throws Exception {
    final ServerConfig config = clients(MUTUAL, HTTP);
    assertThat(member(config.withListeners(config.listeners().withMetricsUrls(urls(HTTPS)))))
        .singleElement()
        .asString()
        .contains("callers of " + HTTP);
  }

  @Test
  void aPlainUrlForHttpClientsCounts() throws Exception {
    final ServerConfig config = clients(MUTUAL, HTTPS);
    assertThat(member(config.withListeners(config.listeners().withHttpUrls(urls(HTTP)))))
        .singleElement()
        .asString()
        .contains("callers of " + HTTP);
  }

  @Test
  void rulesThatHoldGetNoWarning(@TempDir Path directory) throws Exception {
    final TlsConfig tls = MUTUAL.withAllowedNames(Set.of("a"));
    final ServerConfig config = clients(tls, HTTPS + " unix://" + directory.resolve("socket"));
    assertThat(member(config.withListeners(config.listeners().withMetricsUrls(urls(HTTP)))))
        .isEmpty();
    assertThat(member(clients(OPEN.withAllowedNames(Set.of()), HTTPS + " http://localhost:0")))
        .isEmpty();
  }

  @Test
  void aCertificateOutranksAutoTls() throws Exception {
    assertThat(member(clients(MUTUAL.withSelfSignedCertificate(Duration.ofDays(1)), HTTPS)))
        .isEmpty();
  }

  @Test
  void anInstanceJudgesTheUrlsThatItHasChosen() throws Exception {
    final ServerConfig config = ServerConfig.DEFAULT.withPeerTls(MUTUAL);
    assertThat(instance(join(), config.withClientTls(MUTUAL))).isEmpty();
    final TlsConfig names = OPEN.withAllowedNames(Set.of("a"));
    assertThatThrownBy(() -> instance(join(), ServerConfig.DEFAULT.withClientTls(names)))
        .isInstanceOf(ServerStartException.class)
        .hasMessageStartingWith("clientTls.withAllowedNames has no effect");
  }

  @Test
  void anInstanceWarnsOfACaThatItsSecretReplaces() throws Exception {
    final JoinConfig join = join().withSecret("0123456789abcdef");
    assertThat(instance(join, clients(TlsConfig.DEFAULT, HTTP))).isEmpty();
    assertThat(instance(join, clients(TlsConfig.DEFAULT.withTrustedCas(CAS), HTTP)))
        .singleElement()
        .asString()
        .contains("clientTls.withTrustedCas", "secret replaces");
  }

  @Test
  void aSecretBesideAUnixSocketGetsNoWarning(@TempDir Path directory) throws Exception {
    final String secret = "0123456789abcdef";
    final String url = "unix://" + directory.resolve("socket");
    assertThat(member(clients(TlsConfig.DEFAULT.withSharedSecret(secret), url))).isEmpty();
    assertThat(instance(join().withSecret(secret), clients(TlsConfig.DEFAULT, url))).isEmpty();
  }

  private static JoinConfig join() {
    return JoinConfig.of("127.0.0.1:" + FreePorts.one()).withVoters(1);
  }

  private static List<String> member(ServerConfig config) throws Exception {
    return StartWarnings.with("no effect", () -> EmbeddedServer.start(config));
  }

  private static List<String> instance(JoinConfig join, ServerConfig config) throws Exception {
    return StartWarnings.with("no effect", () -> ClusterInstance.start(join, config));
  }

  private static ServerConfig clients(TlsConfig tls, String urls) {
    return ServerConfig.DEFAULT
        .withClientTls(tls)
        .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls(urls)));
  }

  private static ServerConfig peers(TlsConfig tls, String urls) {
    return ServerConfig.DEFAULT
        .withPeerTls(tls)
        .withListeners(ListenerConfig.DEFAULT.withPeerUrls(urls(urls)));
  }

  private static List<URI> urls(String urls) {
    return Stream.of(urls.split(" ")).map(URI::create).toList();
  }
}
