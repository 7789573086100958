package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.ConfigFile;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SampleConfigIT {
  @Test
  void theKeysOfEtcdsSampleStartAMember(@TempDir Path directory) throws IOException {
    String text;
    try (InputStream in = getClass().getResourceAsStream("/config/all-sample-keys.yml")) {
      text =
          new String(in.readAllBytes(), UTF_8)
              .replace("data-dir:", "data-dir: '" + directory + "'")
              .replace("CLIENT_PORT", Integer.toString(FreePorts.one()))
              .replace("PEER_PORT", Integer.toString(FreePorts.one()));
    }
    FlagValues values = ConfigFile.parse(ServerFlags.table(), text);
    try (EmbeddedServer server =
        EmbeddedServer.start(Bootstrap.complete(ServerSettings.toConfig(values), values))) {
      server.ready().join();
      assertThat(server.name()).isEqualTo("one");
    }
  }
}
