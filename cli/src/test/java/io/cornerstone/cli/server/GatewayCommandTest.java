package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.gateway.GatewayEndpoint;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GatewayCommandTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start --endpoints=localhost:23790 | 1 | (localhost:23790->127.0.0.1:23790) should not resolve
          start --endpoints=0.0.0.0:23790 | 1 | to the gateway listen addr (127.0.0.1:23790)
          --listen-addr :2379 start | 1 | should not resolve to the gateway
          start --endpoints=a:1,b | 1 | error parsing endpoint "b"
          start --endpoints=a:70000 | 1 | error parsing endpoint "a:70000"
          start --endpoints=[1::2::3]:1 | 1 | failed to resolve endpoint host: 1::2::3
          start --listen-addr=nowhere | 1 | failed to validate listen address: nowhere
          start --dial-timeout=0s | 1 | dial timeout must be from
          start --discovery-srv=a --trusted-ca-file=no.pem | 1 | the CA certificates of no.pem
          start --retry-delay=soon | 2 | must be a duration
          start --name=a | 2 | flag provided but not defined
          stop | 2 | expected "gateway start"
          start --help | 0 | --retry-delay '1m'
          """)
  void explainsWhyItDoesNotStart(String arguments, int exitCode, String message) {
    PrintStream stream = new PrintStream(output, true, UTF_8);
    assertThat(Main.run(List.of(("gateway " + arguments).split(" ")), Map.of(), stream, stream))
        .isEqualTo(exitCode);
    assertThat(output.toString(UTF_8)).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"https://a.b:1/v3, a.b:1", "http://[::1]:2, [::1]:2", "etcd_1:3, etcd_1:3"})
  void ignoresSchemeAndPathOfAnEndpoint(String text, String address) {
    assertThat(GatewayEndpoint.parse(text)).hasToString(address);
  }
}
