package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.address.EndpointSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The variables of etcdctl that decide the target, the transport or the login. */
class EtcdctlVariablesTest {
  /** Reads assignments that spaces separate. A name without a prefix gets that of etcdctl. */
  private static ClientConfig read(String assignments, String... ours) {
    Map<String, String> variables = new HashMap<>();
    for (String assignment : assignments.split(" ", -1)) {
      String[] parts = assignment.split("=", 2);
      variables.put(parts[0].startsWith("CORNER") ? parts[0] : "ETCDCTL_" + parts[0], parts[1]);
    }
    if (ours.length > 0) {
      variables.put(ours[0], ours[1]);
    }
    return ClientConfig.fromEnvironment(variables);
  }

  private static List<String> warnings(String assignments, String... ours) {
    return CapturedLog.of(() -> read(assignments, ours)).lines().toList();
  }

  private static EndpointSpec endpoint(ClientConfig config) {
    return EndpointSpec.parse(config.endpoints().get(0), config.tls());
  }

  @ParameterizedTest
  @CsvSource({
    "INSECURE_DISCOVERY=false, true",
    "INSECURE_DISCOVERY=0 INSECURE_TRANSPORT=true, true",
    "INSECURE_SKIP_TLS_VERIFY=true, true",
    "INSECURE_DISCOVERY=true, false",
    "INSECURE_DISCOVERY=no, false",
    "INSECURE_SKIP_TLS_VERIFY=false, false"
  })
  void decideWhetherOnlyTheRecordsForTlsAreUsed(String assignments, boolean needsTls) {
    EndpointSpec spec = endpoint(read("DISCOVERY_SRV=a.test " + assignments));
    assertThat(((EndpointSpec.ServiceName) spec).needsTls()).isEqualTo(needsTls);
  }

  @ParameterizedTest
  @CsvSource({
    "INSECURE_SKIP_TLS_VERIFY=true, https://127.0.0.1:2379",
    "INSECURE_SKIP_TLS_VERIFY=1 ENDPOINTS=a:1 INSECURE_TRANSPORT=true, https://a:1",
    "INSECURE_SKIP_TLS_VERIFY=true ENDPOINTS=http://a:1, http://a:1",
    "INSECURE_SKIP_TLS_VERIFY=false ENDPOINTS=a:1, http://a:1",
    "INSECURE_SKIP_TLS_VERIFY=yes ENDPOINTS=a:1, http://a:1",
    "INSECURE_DISCOVERY=false, http://127.0.0.1:2379",
    "INSECURE_DISCOVERY=false ENDPOINTS=a:1, http://a:1",
    "DISCOVERY_SRV=a.test ENDPOINTS=a:1, http://a:1",
    "DISCOVERY_SRV=a.test DISCOVERY_SRV_NAME=blue, srv:///a.test"
  })
  void decideTheSchemeButChangeNeitherTargetNorTrust(String assignments, String expected) {
    ClientConfig config = read(assignments);
    assertThat(endpoint(config)).hasToString(expected);
    assertThat(config.tls()).isEqualTo(TlsFiles.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource({
    "INSECURE_SKIP_TLS_VERIFY=true, still verified",
    "INSECURE_SKIP_TLS_VERIFY=true ENDPOINTS=http://a:1;https://b:2, still verified",
    "INSECURE_SKIP_TLS_VERIFY=hush, ETCDCTL_INSECURE_SKIP_TLS_VERIFY has no effect",
    "DISCOVERY_SRV=a.test INSECURE_DISCOVERY=hush, ETCDCTL_INSECURE_DISCOVERY has no effect",
    "DISCOVERY_SRV=a.test DISCOVERY_SRV_NAME=hush, ETCDCTL_DISCOVERY_SRV_NAME is ignored",
    "DISCOVERY_SRV=hush DISCOVERY_SRV_NAME=b ENDPOINTS=a:1, ETCDCTL_DISCOVERY_SRV is ignored",
    "USER=anna:hush AUTH_JWT_TOKEN=hush, ETCDCTL_AUTH_JWT_TOKEN is ignored",
    "USER=anna:hush PASSWORD=hush, ETCDCTL_PASSWORD is ignored"
  })
  void aDifferenceFromEtcdctlGetsOneWarning(String assignments, String text) {
    assertThat(warnings(assignments))
        .singleElement()
        .asString()
        .contains("WARN", text)
        .doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSECURE_SKIP_TLS_VERIFY=false",
        "INSECURE_SKIP_TLS_VERIFY=true ENDPOINTS=HTTP://a:1,unix:///b",
        "INSECURE_DISCOVERY=no DISCOVERY_SRV_NAME=blue",
        "DISCOVERY_SRV=a.test INSECURE_DISCOVERY=false DISCOVERY_SRV_NAME=",
        "USER=anna PASSWORD=a:b",
        "AUTH_JWT_TOKEN=a PASSWORD=b",
        "USER=anna:a PASSWORD=b AUTH_JWT_TOKEN=c CORNERSTONE_CLIENT_TOKEN=d",
        "USER=anna:a PASSWORD=b AUTH_JWT_TOKEN=c CORNERSTONE_CLIENT_USER=bob"
      })
  void aVariableThatWouldHaveNoEffectGetsNone(String assignments) {
    assertThat(warnings(assignments)).isEmpty();
  }

  @Test
  void noneActsOrWarnsBesideOurOwnEndpoints(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a.yml"), "endpoints: b:2");
    String all =
        "INSECURE_SKIP_TLS_VERIFY=true INSECURE_DISCOVERY=false INSECURE_TRANSPORT=no"
            + " DISCOVERY_SRV=a.test DISCOVERY_SRV_NAME=blue USER=a:b PASSWORD=c AUTH_JWT_TOKEN=d";
    Map.of("CORNERSTONE_CLIENT_ENDPOINTS", "b:2", "CORNERSTONE_CLIENT_CONFIG", file.toString())
        .forEach((variable, value) -> {
          assertThat(warnings(all, variable, value)).isEmpty();
          assertThat(endpoint(read(all, variable, value))).hasToString("http://b:2");
        });
  }
}
