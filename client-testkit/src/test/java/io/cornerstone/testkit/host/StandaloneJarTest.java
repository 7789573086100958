package io.cornerstone.testkit.host;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandaloneJarTest {
  private static final String CLIENT = "io/cornerstone/client/Client.class";

  private final Path dir;
  private final URL standalone;
  private final URL core;
  private final URL slf4j;

  StandaloneJarTest(@TempDir Path dir) throws IOException {
    this.dir = dir;
    standalone = jar("standalone.jar", "META-INF/cornerstone/standalone", CLIENT);
    core = jar("core.jar", CLIENT);
    slf4j = jar("slf4j.jar", "org/slf4j/LoggerFactory.class");
  }

  @Test
  void eachKitRunsAlone() {
    assertThatCode(() -> check(standalone, slf4j)).doesNotThrowAnyException();
    assertThatCode(() -> check(core, slf4j)).doesNotThrowAnyException();
  }

  @Test
  void refusesAnotherJarInEitherOrder() {
    assertThatThrownBy(() -> check(standalone, core, slf4j))
        .hasMessageEndingWith("core.jar: use cornerstone-client-testkit instead");
    assertThatThrownBy(() -> check(core, standalone, slf4j))
        .hasMessageEndingWith("core.jar: use cornerstone-client-testkit instead");
  }

  @Test
  void asksForSlf4j() {
    assertThatThrownBy(() -> check(standalone)).hasMessageContaining("org.slf4j:slf4j-api");
  }

  private static void check(URL... classPath) throws IOException {
    try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
      StandaloneJar.requireAlone(loader);
    }
  }

  private URL jar(String name, String... entries) throws IOException {
    Path file = dir.resolve(name);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
      }
    }
    return file.toUri().toURL();
  }
}
