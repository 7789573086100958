package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.proxy.command.ProxyFlags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class ProxyCommandTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stop | 2 | expected "grpc-proxy start"
          start --unknown | 2 | flag provided but not defined
          start --experimental-leasing-prefix=l | 1 | --experimental-leasing-prefix is not supported
          start --resolver-prefix=p | 1 | invalid resolver-ttl 0
          start --resolver-ttl=5 | 1 | invalid resolver-prefix ""
          start --endpoints= | 1 | at least one endpoint
          start --endpoints=host | 1 | malformed endpoint "host"
          start --listen-addr=host | 1 | expected a host and a port
          start --cert=c | 1 | --cert and --key must be set together
          start --cacert=missing | 1 | no such file: missing
          start --cert-file=missing --key-file=missing | 1 | no such file: missing
          start --trusted-ca-file=c | 1 | needs --cert-file
          start --trusted-ca-file=c --auto-tls --cert=c | 1 | needs --cert-file
          start --metrics-addr=https://127.0.0.1:0 | 1 | has no certificate
          start --listen-cipher-suites=X | 1 | unexpected TLS cipher suite "X"
          start --user=u --password-file=missing | 1 | cannot read --password-file
          """)
  void refusesBadFlagsWithOneLine(String line, int exitCode, String message) {
    assertThat(run(line)).isEqualTo(exitCode);
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains(message).hasLineCount(1);
  }

  @Test
  void thePageNamesEveryFlag() throws IOException {
    String page =
        Files.readString(
            Path.of(System.getProperty("cornerstone.root", ".."), "docs/reference/proxy.md"));

    assertThat(ProxyFlags.TABLE.all())
        .allSatisfy(flag -> assertThat(page).contains("`--" + flag.name() + "`"));
  }

  private int run(String line) {
    PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
    return Main.run(List.of(("grpc-proxy " + line).split(" ")), Map.of(), stream, stream);
  }
}
