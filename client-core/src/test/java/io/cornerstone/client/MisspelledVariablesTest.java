package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisspelledVariablesTest {
  @ParameterizedTest
  @CsvSource({
    "CORNERSTONE_CLEINT_KEY_PREFIX, CORNERSTONE_CLIENT_KEY_PREFIX",
    "CORNERSTON_CLIENT_ENDPOINTS, CORNERSTONE_CLIENT_ENDPOINTS",
    "CORNERSTONECLIENT_CONFIG, CORNERSTONE_CLIENT_CONFIG",
    "cornerstone_client_user, CORNERSTONE_CLIENT_USER",
    "ETCDCTL_ENDPOINT, ETCDCTL_ENDPOINTS",
    "ETCDCTL_CA_CERT, ETCDCTL_CACERT",
    "ETCDCTL_USR, ETCDCTL_USER"
  })
  void aNearMissIsRefusedUnlessItIsEmpty(String variable, String meant) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientConfig.fromEnvironment(Map.of(variable, "hush")))
        .withMessageContainingAll(variable + " is unknown", "rename it to " + meant + ",")
        .withMessageNotContaining("hush");
    assertThat(ClientConfig.fromEnvironment(Map.of(variable, "")).endpoints())
        .isEqualTo(ClientConfig.DEFAULT.endpoints());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CORNERSTONE_JAR",
        "CORNERSTONE_CACHE",
        "CORNERSTONE_JAVA_OPTS",
        "CORNERSTONE_KEY_PREFIX",
        "CORNERSTONE_ENDPOINT",
        "CORNERSTONE_DB_CLIENT_USER",
        "MY_CORNERSTONE_CLIENT_PASSWORD",
        "ETCD_USER",
        "ETCD_CERT_FILE",
        "ETCDCTL_API",
        "ETCDCTL_CA_FILE",
        "ETCDCTL_PASSWORD",
        "ETCDCTL_ENDPOINTS_2"
      })
  void otherVariablesAreIgnored(String variable) {
    assertThat(ClientConfig.fromEnvironment(Map.of(variable, "a:1")).endpoints())
        .isEqualTo(ClientConfig.DEFAULT.endpoints());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ETCDCTL_ENDPOINTS", "CORNERSTONE_CLIENT_ENDPOINTS"})
  void theVariableOfAnOlderEtcdctlCanStayBesideTheEndpoints(String variable) {
    Map<String, String> both = Map.of(variable, "http://a:1", "ETCDCTL_ENDPOINT", "http://b:1");
    assertThat(ClientConfig.fromEnvironment(both).endpoints()).containsExactly("http://a:1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"CORNERSTONE", "CORNERSTONE_CLIENT", "CORNERSTONE_CLIENT_TLS"})
  void theVariablesOfAKubernetesServiceAreIgnored(String service) {
    Map<String, String> variables = new HashMap<>();
    Map.of(
            "_SERVICE_HOST", "10.0.0.1",
            "_SERVICE_PORT", "2379",
            "_SERVICE_PORT_CLIENT", "2379",
            "_PORT", "tcp://10.0.0.1:2379",
            "_PORT_2379_TCP", "tcp://10.0.0.1:2379",
            "_PORT_2379_TCP_PROTO", "tcp",
            "_PORT_2379_TCP_PORT", "2379",
            "_PORT_2379_TCP_ADDR", "10.0.0.1")
        .forEach((end, value) -> variables.put(service + end, value));
    assertThat(ClientConfig.fromEnvironment(variables).endpoints())
        .isEqualTo(ClientConfig.DEFAULT.endpoints());
  }

  @Test
  void aPortThatKubernetesHasNotSetIsUnknown() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientConfig.fromEnvironment(Map.of("CORNERSTONE_CLIENT_PORT", "2380")))
        .withMessageContaining("CORNERSTONE_CLIENT_PORT");
  }
}
