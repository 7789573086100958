package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class TlsWarningsIT {
  @ParameterizedTest
  @CsvSource({
    MainProcess.MEMBER + ", --trusted-ca-file, ready to serve client requests",
    MainProcess.PROXY + ", --client-crl-file, started gRPC proxy",
  })
  void aFlagWithoutEffectIsLoggedAndAllowsTheStart(
      String line, String flag, String ready, @TempDir Path directory) throws Exception {
    try (MainProcess service = new MainProcess(directory, line + " " + flag + "=a", Map.of())) {
      assertThat(service.awaitOutput(ready)).contains(flag + " has no effect on callers");
    }
  }
}
