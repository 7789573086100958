package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.fake.FakeDns;
import io.cornerstone.client.fake.FakeEtcd;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client whose TLS settings no endpoint uses. */
class PlainEndpointsIT {
  private static final TlsFiles SHARED = TlsFiles.DEFAULT.withSharedSecret("hush-hush-hush-hush");

  private final FakeDns dns = new FakeDns();
  private final FakeEtcd server = new FakeEtcd();

  @AfterEach
  void close() {
    server.close();
    dns.close();
  }

  /** {@code REMOTE} is 127.0.0.1 as one number, which the client takes for another machine. */
  private String endpoints(String text) {
    return text.replace("REMOTE", "2130706433:PORT")
        .replace("PORT", Integer.toString(URI.create(server.endpoint()).getPort()))
        .replace("DNS", dns.address());
  }

  private ClientConfig config(String text, TlsFiles tls) {
    return ClientConfig.DEFAULT.withEndpoints(endpoints(text)).withTls(tls);
  }

  private static void assertRefused(ClientConfig config, String... parts) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Client.connect(config).close())
        .withMessageContainingAll(parts)
        .withMessageContaining("https://")
        .withMessageNotContaining("hush");
  }

  private static <T> T unused() {
    throw new AssertionError("there is no handshake");
  }

  static Stream<TlsFiles> settings() {
    TlsFiles none = TlsFiles.DEFAULT;
    Path file = Path.of("a.pem");
    return Stream.of(
        none.withTrustedCa(file),
        none.withTrustManager(PlainEndpointsIT::unused),
        none.withCertificate(file, file),
        none.withKeyManager(PlainEndpointsIT::unused),
        none.withServerName("a.test"),
        SHARED);
  }

  @ParameterizedTest
  @MethodSource("settings")
  void refusesEachSettingAlsoWithMemberSync(TlsFiles tls) {
    ClientConfig config = config("http://REMOTE", tls);
    assertRefused(config, endpoints("http://REMOTE"), "withEndpoints", "withTls");
    assertRefused(config.withMemberSyncInterval(Duration.ofHours(1)), "withTls");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP://REMOTE",
        "http://anna:hush@REMOTE",
        "http://localhost:1@REMOTE",
        "dns://DNS/a.test:PORT",
        "dns://DNS/localhost:PORT",
        "http://127.0.0.1:PORT,http://REMOTE"
      })
  void refusesIfAllEndpointsArePlain(String text) {
    assertRefused(config(text, SHARED), "plain text");
    assertThat(dns.questions).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REMOTE",
        "https://REMOTE",
        "dns+https://DNS/a.test:PORT",
        "srv://DNS/a.test",
        "http://127.0.0.1:PORT,https://REMOTE",
        "http://127.0.0.1:PORT",
        "http://anna:hush@LocalHost:PORT/",
        "dns:///127.0.0.1:PORT"
      })
  void connectsWithoutAWarningIfAnEndpointUsesTlsOrAllAreLoopback(String text) {
    assertThat(CapturedLog.of(() -> Client.connect(config(text, SHARED)).close()))
        .doesNotContain("TLS configuration");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://REMOTE,https://REMOTE", "REMOTE,http://REMOTE"})
  void refusesAPlainEndpointBesideEncryptedOnes(String text) {
    assertRefused(config(text, SHARED), "not every endpoint", endpoints("http://REMOTE"));
  }

  @Test
  void connectsWithoutTlsSettings() {
    try (Client client = Client.connect(config("http://REMOTE", TlsFiles.DEFAULT))) {
      LiveClientContract.await(client.kv().put("a", "b"));
    }
    assertThat(server.puts).hasValue(1);
  }

  @Test
  void namesTheSettingsAsTheirSourceDoes() {
    String remote = endpoints("http://REMOTE");
    ClientConfig variables =
        ClientConfig.fromEnvironment(
            Map.of("CORNERSTONE_CLIENT_ENDPOINTS", remote, "ETCDCTL_CACERT", "a.pem"));
    ClientConfig properties =
        ClientConfig.fromProperties(Map.of("endpoints", remote, "trusted-ca-file", "a.pem"));

    assertRefused(
        variables.withKeyPrefix("a/"), "in CORNERSTONE_CLIENT_ENDPOINTS", "remove ETCDCTL_CACERT");
    assertRefused(properties, "in endpoints", "remove trusted-ca-file");
    assertRefused(variables.withEndpoints(List.of(remote)), "withEndpoints", "ETCDCTL_CACERT");
    assertRefused(variables.withTls(SHARED), "CORNERSTONE_CLIENT_ENDPOINTS", "withTls");
  }
}
