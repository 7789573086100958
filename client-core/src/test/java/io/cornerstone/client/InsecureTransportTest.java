package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.address.EndpointSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The variable with which etcdctl uses TLS although it has no CA and no certificate. */
class InsecureTransportTest {
  private static final String VARIABLE = "ETCDCTL_INSECURE_TRANSPORT";
  private static final Map<String, String> ENDPOINT = Map.of("ETCDCTL_ENDPOINTS", "a:1");
  private static final Map<String, String> DOMAIN = Map.of("ETCDCTL_DISCOVERY_SRV", "a.test");

  private static ClientConfig read(String value, Map<String, String> others) {
    Map<String, String> variables = new HashMap<>(others);
    variables.put(VARIABLE, value);
    return ClientConfig.fromEnvironment(variables);
  }

  private static EndpointSpec firstEndpoint(ClientConfig config) {
    return EndpointSpec.parse(config.endpoints().get(0), config.tls());
  }

  private static boolean usesOnlyTlsRecords(ClientConfig config) {
    return ((EndpointSpec.ServiceName) firstEndpoint(config)).needsTls();
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "FALSE", "False", "f", "F", "0", "\"false\"", " false\r"})
  void falseMeansTls(String value) {
    assertThat(read(value, Map.of()).endpoints()).containsExactly("https://127.0.0.1:2379");
    assertThat(read(value, ENDPOINT).endpoints()).containsExactly("https://a:1");
    assertThat(usesOnlyTlsRecords(read(value, DOMAIN))).isTrue();
  }

  @Test
  void anEndpointKeepsItsScheme() {
    String endpoints = "a:1, http://b:2,[::1]:3,dns:///d:4,unix:///e";
    assertThat(read("false", Map.of("ETCDCTL_ENDPOINTS", endpoints)).endpoints())
        .containsExactly("https://a:1", "http://b:2", "https://[::1]:3", "dns:///d:4", "unix:///e");
  }

  @Test
  void aDomainKeepsItsTlsFiles() {
    Map<String, String> variables = new HashMap<>(DOMAIN);
    variables.put("ETCDCTL_CACERT", "ca.pem");
    assertThat(read("false", variables).tls())
        .isEqualTo(TlsFiles.DEFAULT.withTrustedCa(Path.of("ca.pem")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "true", "TRUE", "True", "t", "T", "1"})
  void trueChangesNothing(String value) {
    assertThat(CapturedLog.of(() -> assertPlain(value))).doesNotContain(VARIABLE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "off", "flase", "2"})
  void anotherValueChangesNothingAndGetsAWarning(String value) {
    assertThat(CapturedLog.of(() -> read(value, ENDPOINT)))
        .contains("WARN")
        .containsOnlyOnce(VARIABLE + " has no effect");
    assertPlain(value);
  }

  private static void assertPlain(String value) {
    assertThat(firstEndpoint(read(value, Map.of()))).hasToString("http://127.0.0.1:2379");
    assertThat(firstEndpoint(read(value, ENDPOINT))).hasToString("http://a:1");
    assertThat(usesOnlyTlsRecords(read(value, DOMAIN))).isFalse();
  }

  @Test
  void ourOwnEndpointsStayAsTheyAre(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a.yml"), "endpoints: b:2");
    Map.of("CORNERSTONE_CLIENT_ENDPOINTS", "b:2", "CORNERSTONE_CLIENT_CONFIG", file.toString())
        .forEach((variable, value) -> {
          Map<String, String> variables = new HashMap<>(DOMAIN);
          variables.put(variable, value);
          assertThat(firstEndpoint(read("false", variables))).hasToString("http://b:2");
        });
  }

  @Test
  void ourOtherSettingsDoNotTurnTlsOff(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a.yml"), "user: anna");
    Map<String, String> variables = new HashMap<>(ENDPOINT);
    variables.put("CORNERSTONE_CLIENT_CONFIG", file.toString());
    variables.put("CORNERSTONE_CLIENT_KEY_PREFIX", "shop/");
    assertThat(read("false", variables).endpoints()).containsExactly("https://a:1");
  }
}
