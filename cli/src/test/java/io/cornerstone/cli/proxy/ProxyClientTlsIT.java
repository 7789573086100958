package io.cornerstone.cli.proxy;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.cornerstone.server.FreePorts;
import io.cornerstone.server.TlsConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
          .withMessageContaining("admits all clients");
    }
  }
}
