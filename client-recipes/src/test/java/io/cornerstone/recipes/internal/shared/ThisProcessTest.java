package io.cornerstone.recipes.internal.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ThisProcessTest {
  @Test
  void theProgramIsNamedWithoutItsArguments() {
    assertThat(ThisProcess.program("com.example.Shop --password a/b.jar")).isEqualTo("Shop");
    assertThat(ThisProcess.program("/opt/shop-1.2.jar --password x")).isEqualTo("shop-1.2");
    assertThat(ThisProcess.program("C:\\apps\\shop.jar")).isEqualTo("shop");
    assertThat(ThisProcess.program("shop.app/com.example.Shop")).isEqualTo("Shop");
    assertThat(ThisProcess.program("")).isEmpty();
  }

  @Test
  void theHostComesFromTheEnvironmentOrTheKernel(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("hostname"), "web-2\n");
    Path missing = folder.resolve("missing");

    assertThat(ThisProcess.host(Map.of("HOSTNAME", "web-1"), file, missing)).isEqualTo("web-1");
    assertThat(ThisProcess.host(Map.of(), file, missing)).isEqualTo("web-2");
    assertThat(ThisProcess.host(Map.of(), missing, missing)).isEmpty();
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void withoutThoseTheHostComesFromAProgram(@TempDir Path folder) {
    assertThat(ThisProcess.host(Map.of(), folder.resolve("missing"), Path.of("uname")))
        .isIn("Linux", "Darwin");
  }
}
