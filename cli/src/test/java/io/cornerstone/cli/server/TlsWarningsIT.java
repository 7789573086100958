package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class TlsWarningsIT {
  @ParameterizedTest
  @CsvSource({
    MainProcess.MEMBER + ", --trusted-ca-file, ready to serve client requests",
    MainProcess.MEMBER + ", --peer-trusted-ca-file, ready to serve client requests",
    MainProcess.INSTANCE + ", --peer-cert-allowed-cn, instance is ready",
    MainProcess.PROXY + ", --client-crl-file, started gRPC proxy",
  })
  void aFlagWithoutEffectIsLoggedAndAllowsTheStart(
      String line, String flag, String ready, @TempDir Path directory) throws Exception {
    try (MainProcess service = new MainProcess(directory, line + " " + flag + "=a", Map.of())) {
      // Another format shows that a check has created a logger before the log was set up.
      assertThat(service.awaitOutput(ready))
          .containsPattern("\\{\"level\":\"warn\".*" + flag + " has no effect on callers")
          .containsOnlyOnce("has no effect");
    }
  }

  @ParameterizedTest
  @CsvSource({
    MainProcess.MEMBER
        + " --listen-client-urls=https://CLIENT --auto-tls --discovery=http://PEER, --client-crl-file, --cert-file",
    MainProcess.PROXY + " --auto-tls, --client-crl-file, --cert-file",
    MainProcess.INSTANCE
        + " --listen-client-urls=https://CLIENT --cert-file=c --key-file=k, --client-crl-file, --trusted-ca-file",
  })
  void aRefusalNamesTheFlags(String line, String flag, String remedy, @TempDir Path directory)
      throws Exception {
    try (MainProcess service = new MainProcess(directory, line + " " + flag + "=a", Map.of())) {
      assertThat(service.awaitOutput("or remove it"))
          .contains("flag " + flag + " has no effect on callers", "set flag " + remedy);
      assertThat(service.awaitExit()).isEqualTo(1);
    }
  }

  @Test
  void anInstanceWarnsOnceOfEachCaThatItsSecretReplaces(@TempDir Path directory) throws Exception {
    String line = MainProcess.INSTANCE + " --trusted-ca-file=a --peer-trusted-ca-file=a";
    Map<String, String> secret = Map.of("ETCD_JOIN_SECRET", "0123456789abcdef");
    try (MainProcess service = new MainProcess(directory, line, secret)) {
      assertThat(service.awaitOutput("instance is ready"))
          .containsOnlyOnce("flag --trusted-ca-file has no effect on callers: the shared secret")
          .containsOnlyOnce("flag --peer-trusted-ca-file has no effect on callers: the shared");
    }
  }

  @Test
  void theVariableOfTheSecretMustNotBeAPlaceholder(@TempDir Path directory) throws Exception {
    String text = "$(HIDDEN_SECRET_NAME)";
    Map<String, String> own = Map.of("ETCD_JOIN_SECRET", text);
    try (MainProcess service = new MainProcess(directory, MainProcess.INSTANCE, own)) {
      assertThat(service.awaitOutput("variable that is not set")).doesNotContain("HIDDEN");
      assertThat(service.awaitExit()).isEqualTo(1);
    }
    Map<String, String> accepted =
        Map.of("ETCD_JOIN_SECRET", "0123456789abcdef", "ETCD_JOIN_ACCEPTED_SECRET", text);
    try (MainProcess service = new MainProcess(directory, MainProcess.INSTANCE, accepted)) {
      assertThat(service.awaitOutput("instance is ready"))
          .containsOnlyOnce("variable that is not set")
          .doesNotContain("HIDDEN");
    }
  }
}
