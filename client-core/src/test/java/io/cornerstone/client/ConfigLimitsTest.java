package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ConfigLimitsTest {
  @TempDir private Path directory;

  @Test
  void aFileCanHaveOneMebibyte() throws IOException {
    String setting = "user=anna\n";
    String full = setting + "#".repeat((1 << 20) - setting.length());
    Path file = Files.writeString(directory.resolve("a.properties"), full);
    assertThat(ClientConfig.fromFile(file).credentials().map(Credentials::user)).contains("anna");

    Files.writeString(file, full + "#");
    assertThatThrownBy(() -> ClientConfig.fromFile(file))
        .hasMessageContaining(file + " is larger than 1 MiB");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aFileCanBeAPipe() throws Exception {
    Path pipe = directory.resolve("a.yaml");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Thread writer = new Thread(new FutureTask<>(() -> Files.writeString(pipe, "user: anna")));
    writer.setDaemon(true);
    writer.start();

    assertThat(ClientConfig.fromFile(pipe).credentials().map(Credentials::user)).contains("anna");
  }

  @Test
  void aDurationCanHaveAHundredCharacters() {
    String text = "0".repeat(98) + "3s";
    assertThat(ClientConfig.fromProperties(Map.of("call-timeout", text)).callTimeout())
        .isEqualTo(Duration.ofSeconds(3));
    assertThatThrownBy(() -> ClientConfig.fromProperties(Map.of("call-timeout", "0" + text)))
        .hasMessageContaining("call-timeout has more than 100 characters");
  }
}
