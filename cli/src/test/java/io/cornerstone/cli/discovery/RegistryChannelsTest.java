package io.cornerstone.cli.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.tls.TestAuthority;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens channels, which do not connect without a call. */
class RegistryChannelsTest {
  @TempDir private Path directory;

  @Test
  void takesOldKeyFormatsAndUnderscores() throws IOException {
    ManagedChannel channel = open("p256.certificate.pem", "p256.sec1.pem");
    channel.shutdownNow();
    assertThat(channel.authority()).isEqualTo("etcd_1:2379");
  }

  @Test
  void refusesTheKeyOfAnotherCertificate() {
    assertThatThrownBy(() -> open("p256.certificate.pem", "rsa.pkcs1.pem"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("rsa.pkcs1.pem does not match the certificate");
  }

  private ManagedChannel open(String certificate, String key) throws IOException {
    Duration time = Duration.ofSeconds(10);
    RegistrySettings.Tls tls = new RegistrySettings.Tls(copy(certificate), copy(key), "", false);
    String endpoint = "HTTPS://etcd_1:2379";
    return RegistryChannels.open(
        endpoint,
        new RegistrySettings(
            List.of(endpoint), "token", time, time, time, time, Optional.of(tls), "", ""));
  }

  private String copy(String name) throws IOException {
    try (InputStream in = TestAuthority.class.getResourceAsStream("/keys/" + name)) {
      return Files.write(directory.resolve(name), in.readAllBytes()).toString();
    }
  }

  @Test
  void saysToRemoveTheBracketsOfAList() {
    Duration time = Duration.ofSeconds(10);
    for (String first : List.of("[127.0.0.1:1", "[http://127.0.0.1:1")) {
      RegistrySettings settings =
          new RegistrySettings(
              List.of(first), "token", time, time, time, time, Optional.empty(), "", "");
      assertThatThrownBy(() -> RegistryChannels.open(first, settings).shutdownNow())
          .hasMessageContaining("remove the brackets");
    }
  }
}
