package io.cornerstone.cli.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.cornerstone.server.FreePorts;
import io.cornerstone.server.StartWarnings;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.tls.SuiteProbe;
import io.cornerstone.server.tls.TestAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxyClientTlsIT {
  @Test
  void aSelfSignedProxyRefusesRulesThatItWouldIgnore(@TempDir Path directory) {
    TlsConfig selfSigned = TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1));
    ProxyConfig config =
        ProxyConfig.DEFAULT
            .withEndpoints(List.of("127.0.0.1:" + FreePorts.one()))
            .withListenAddress("127.0.0.1:0")
            .withDataDir(directory);
    for (TlsConfig tls :
        List.of(
            selfSigned.withTrustedCa(directory.resolve("ca")),
            selfSigned.withRequiredCertificate(true))) {
      assertThatIOException()
          .isThrownBy(() -> GrpcProxy.start(config.withClientTls(tls)).close())
          .withMessageContaining("self-signed certificate admits all callers");
    }
  }

  @Test
  void refusesRulesWithoutEffectExceptOnPlainLoopback() throws Exception {
    TestAuthority authority = new TestAuthority();
    TlsConfig names = TlsConfig.DEFAULT.withAllowedNames(Set.of("a"));
    TlsConfig encrypted = names.withCertificate(authority.issue("proxy", "127.0.0.1"));

    assertThat(warnings(names)).singleElement().asString().contains("Names", "no https URL");
    assertThatIOException()
        .isThrownBy(() -> warnings(encrypted))
        .withMessageContainingAll("withAllowedNames", "withTrustedCa");
    assertThatIOException()
        .isThrownBy(() -> GrpcProxy.start(config(names).withListenAddress("0.0.0.0:0")).close())
        .withMessageContainingAll("withAllowedNames", "withCertificate");
    assertThat(warnings(encrypted.withTrustedCas(List.of(authority.certificate())))).isEmpty();
  }

  @Test
  void acceptsOnlyEcdheSuites() throws Exception {
    TestAuthority authority = new TestAuthority();
    TlsConfig tls =
        TlsConfig.DEFAULT.withCertificate(authority.issueWithKey("RSA", "proxy", "127.0.0.1"));
    try (GrpcProxy proxy = start(tls)) {
      assertThat(SuiteProbe.accepted(URI.create(proxy.endpoint())))
          .containsExactly(SuiteProbe.ECDHE);
    }
  }

  private static List<String> warnings(TlsConfig tls) throws Exception {
    return StartWarnings.with("has no effect", () -> start(tls));
  }

  private static GrpcProxy start(TlsConfig tls) throws IOException {
    return GrpcProxy.start(config(tls));
  }

  private static ProxyConfig config(TlsConfig tls) {
    return ProxyConfig.DEFAULT
        .withEndpoints(List.of("127.0.0.1:" + FreePorts.one()))
        .withListenAddress("127.0.0.1:0")
        .withMetricsUrl("http://127.0.0.1:0")
        .withClientTls(tls);
  }
}
