package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.server.ServerStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TLS files for discovery that no endpoint uses. No case opens a connection. */
class DiscoveryTlsTest {
  /** Its host is malformed, so that it is never called, whatever the check decides. */
  private static final String REGISTRY =
      "--discovery-token=t --discovery-endpoints=http://u:hush@no^host:2379";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "--discovery-cacert=ca, flag --discovery-cacert",
    "--discovery-cert=c --discovery-key=k, flag --discovery-cert and flag --discovery-key"
  })
  void aPlainRegistryIsRefused(String files, String names) {
    assertThatThrownBy(() -> complete(REGISTRY + " " + files))
        .isInstanceOf(ServerStartException.class)
        .hasMessageEndingWith("write https:// in flag --discovery-endpoints, or remove " + names)
        .hasMessageNotContaining("hush");
  }

  @Test
  void aPlainDiscoveryUrlIsRefused() {
    assertThatThrownBy(
            () -> complete("--discovery=http://discovery.invalid/hush --discovery-cacert=missing"))
        .hasMessageContaining("write https:// in flag --discovery, or remove")
        .hasMessageNotContaining("hush");
  }

  @Test
  void aMemberWithDataStartsSinceItSkipsDiscovery() throws IOException {
    Files.createFile(Files.createDirectories(directory.resolve("member/wal")).resolve("0.wal"));

    assertThatCode(() -> complete(REGISTRY + " --discovery-cacert=ca")).doesNotThrowAnyException();
  }

  private void complete(String flags) {
    final List<String> line = new ArrayList<>(List.of(flags.split(" ")));
    line.add("--data-dir=" + directory);
    final FlagValues values = CommandLine.read(ServerFlags.table(), line, Map.of());
    Bootstrap.complete(ServerSettings.toConfig(values), values);
  }
}
