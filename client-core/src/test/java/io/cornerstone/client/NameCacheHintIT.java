package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NameCacheHintIT {
  @Test
  void theLogNamesTheCacheOnceAndOnlyIfItCanBeTheCause(@TempDir Path directory) throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost member.test\n");
    Path output = directory.resolve("output");
    Process outages =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                NameCacheOutages.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      outages.waitFor(2, TimeUnit.MINUTES);
    } finally {
      outages.destroyForcibly();
    }

    String text = Files.readString(output);
    assertThat(text.lines().filter(line -> line.startsWith("row ")))
        .as(text)
        .containsExactly(
            "row name: 1",
            "row dns form: 1",
            "row dns form after member sync: 1",
            "row address: 0",
            "row address in the dns form: 0",
            "row localhost: 0",
            "row own name server: 0",
            "row never worked: 0",
            "row another is healthy: 0",
            "row flag: 0",
            "row security property: 0");
    assertThat(text.lines().filter(line -> line.contains("DNS cache")))
        .allSatisfy(hint ->
            assertThat(hint)
                .contains(
                    "WARN", "member.test", "networkaddress.cache.ttl", "member-sync-interval"));
  }
}
