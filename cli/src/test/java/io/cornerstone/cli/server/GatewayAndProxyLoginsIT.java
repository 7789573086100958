package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class GatewayAndProxyLoginsIT {
  @Test
  void noErrorOrLogLineRepeatsTheLoginOfAUrl(@TempDir Path directory) throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
    Path output = directory.resolve("output");
    Process starts =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                StartsWithLogins.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(starts.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      starts.destroyForcibly();
    }

    String text = Files.readString(output);
    List<String> rows = Stream.of(text.split("(?m)^" + StartsWithLogins.HEADING)).skip(1).toList();
    assertThat(rows).isNotEmpty().allMatch(row -> row.strip().contains("\n"), "has a message");
    assertThat(rows).filteredOn(row -> row.contains("hunter2")).isEmpty();
    assertThat(text).doesNotContain("hunter2");
  }
}
