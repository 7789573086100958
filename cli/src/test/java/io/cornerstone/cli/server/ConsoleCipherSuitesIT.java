package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.tls.SuiteProbe;
import io.cornerstone.server.tls.TestAuthority;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ConsoleCipherSuitesIT {
  @Test
  void theConsoleAcceptsOnlyEcdheSuites(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority();
    TestAuthority.write(
        directory.resolve("cert.pem"),
        directory.resolve("key.pem"),
        authority.issueWithKey("RSA", "console", "127.0.0.1"));
    String address = "127.0.0.1:" + FreePorts.one();
    String line =
        "console --cert-file=cert.pem --key-file=key.pem --listen-addr=%s --endpoints=%s"
            + " --dial-timeout=60s --command-timeout=60s";
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        MainProcess console =
            new MainProcess(
                directory, line.formatted(address, server.clientUrls().get(0)), Map.of())) {
      console.awaitOutput("https://" + address);
      assertThat(SuiteProbe.accepted(URI.create("https://" + address)))
          .containsExactly(SuiteProbe.ECDHE);
    }
  }
}
