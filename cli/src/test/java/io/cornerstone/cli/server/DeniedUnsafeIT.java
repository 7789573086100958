package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM that denies the memory access which our version of protobuf needs (JEP 498). */
@Timeout(120)
class DeniedUnsafeIT {
  private static final String DENY = "--sun-misc-unsafe-memory-access=deny";

  @TempDir private Path directory;

  /** The last two commands get the error from {@code Client} and from {@code EmbeddedServer}. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        MainProcess.MEMBER,
        MainProcess.INSTANCE,
        MainProcess.PROXY,
        "ctl --endpoints=PEER put a b",
        "rehearse"
      })
  void theErrorNamesBothRemedies(String line) throws Exception {
    try (MainProcess process = new MainProcess(directory, line, Map.of(), DENY)) {
      assertThat(process.awaitExit()).as(process.output()).isEqualTo(1);
      assertThat(process.output()).contains("memory-access=warn", "protobuf-java 4.36.2");
    }
  }

  @Test
  void anOfflineToolNamesThemToo() throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      server.ready().join();
      String save = "ctl snapshot save saved --endpoints=" + server.clientUrls().get(0);
      try (MainProcess ctl = new MainProcess(directory, save, Map.of())) {
        assertThat(ctl.awaitExit()).as(ctl.output()).isZero();
      }
    }
    theErrorNamesBothRemedies("utl snapshot restore saved");
  }

  @Test
  void theGatewayNeedsNoProtobuf() throws Exception {
    try (MainProcess gateway = new MainProcess(directory, MainProcess.GATEWAY, Map.of(), DENY)) {
      gateway.awaitOutput("ready to proxy client requests");
      assertThat(gateway.stop()).isZero();
    }
  }
}
