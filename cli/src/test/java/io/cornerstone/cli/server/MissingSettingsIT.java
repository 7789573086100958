package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program names a missing setting of an instance in the form of its other settings. */
class MissingSettingsIT {
  private static final String SECRET = "the-secret-of-this-test";

  @TempDir private Path directory;

  @Test
  void asAFlag() throws Exception {
    assertThat(refusal("--join=peers.invalid:1", Map.of("ETCD_JOIN_SECRET", SECRET)))
        .contains("set flag --cluster-name ");
  }

  @Test
  void asAVariable() throws Exception {
    assertThat(refusal("", Map.of("ETCD_JOIN", "peers.invalid:1", "ETCD_JOIN_SECRET", SECRET)))
        .contains("set environment variable ETCD_CLUSTER_NAME ");
  }

  @Test
  void asAKeyOfTheFile() throws Exception {
    Files.writeString(directory.resolve("file"), "join: peers.invalid:1\njoin-secret: " + SECRET);

    assertThat(refusal("--config-file=file", Map.of())).contains("set key 'cluster-name' ");
  }

  private String refusal(String line, Map<String, String> variables) throws Exception {
    try (MainProcess process = new MainProcess(directory, line, variables)) {
      assertThat(process.awaitExit()).isOne();
      return process.output();
    }
  }
}
