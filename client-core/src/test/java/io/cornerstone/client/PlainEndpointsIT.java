package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeDns;
import io.cornerstone.client.fake.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The warning of a client whose TLS settings no endpoint uses. */
class PlainEndpointsIT {
  private static final String SECRET = "hush-hush-hush-hush";
  private static final TlsFiles SHARED = TlsFiles.DEFAULT.withSharedSecret(SECRET);

  /** Replaces {@code HOST} by a free port of this machine, and {@code DNS} by a name server. */
  private static List<String> warnings(String endpoints, TlsFiles tls) {
    try (FakeDns dns = new FakeDns()) {
      String text =
          endpoints.replace("HOST", "127.0.0.1:" + FreePorts.one()).replace("DNS", dns.address());
      ClientConfig config = ClientConfig.DEFAULT.withEndpoints(text).withTls(tls);
      return CapturedLog.of(() -> Client.connect(config).close())
          .lines()
          .filter(line -> line.contains("has no effect"))
          .toList();
    }
  }

  private static <T> T unused() {
    throw new AssertionError("there is no handshake");
  }

  static Stream<Arguments> rules() {
    TlsFiles none = TlsFiles.DEFAULT;
    Path file = Path.of("a.pem");
    return Stream.of(
        Arguments.of(none.withTrustedCa(file), "(trusted CA)"),
        Arguments.of(none.withTrustManager(PlainEndpointsIT::unused), "(trusted CA)"),
        Arguments.of(none.withCertificate(file, file), "(certificate)"),
        Arguments.of(none.withKeyManager(PlainEndpointsIT::unused), "(certificate)"),
        Arguments.of(
            none.withTrustedCa(file).withCertificate(file, file), "(trusted CA, certificate)"),
        Arguments.of(SHARED, "(shared secret)"));
  }

  @ParameterizedTest
  @MethodSource("rules")
  void oneWarningNamesTheRulesAndTheRemedy(TlsFiles tls, String names) {
    assertThat(warnings("http://HOST", tls))
        .singleElement()
        .asString()
        .contains("WARN", names + " has no effect", "http://127.0.0.1:", "with https://");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP://HOST",
        "http://anna:hush@HOST",
        "dns://DNS/a.test:1",
        "http://HOST,dns://DNS/a.test:1"
      })
  void warnsIfAllEndpointsArePlain(String endpoints) {
    assertThat(warnings(endpoints, SHARED)).singleElement().asString().doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HOST",
        "https://HOST",
        "dns+https://DNS/a.test:1",
        "srv://DNS/a.test",
        "http://HOST,https://HOST"
      })
  void isSilentIfAnEndpointUsesTls(String endpoints) {
    assertThat(warnings(endpoints, SHARED)).isEmpty();
  }

  @Test
  void withMemberSyncItDoesNotAdviseRemovingTheRule() {
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints("http://anna:hush@127.0.0.1:" + FreePorts.one())
            .withTls(SHARED)
            .withMemberSyncInterval(Duration.ofHours(1));
    assertThat(CapturedLog.of(() -> Client.connect(config).close()))
        .containsOnlyOnce("are plain")
        .contains("WARN", "(shared secret) applies only to the https URLs that members advertise")
        .doesNotContain("remove", "has no effect", "hush");
  }

  @Test
  void isSilentWithoutSuchARule() {
    assertThat(warnings("http://HOST", TlsFiles.DEFAULT)).isEmpty();
    assertThat(warnings("http://HOST", TlsFiles.DEFAULT.withServerName("a.test"))).isEmpty();
  }
}
