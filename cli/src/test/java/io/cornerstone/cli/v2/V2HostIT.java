package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page whose name points to loopback sends that name as the host, and no origin. */
class V2HostIT {
  private static final String KEY = "/v2/keys/k";

  @Test
  void onLoopbackOnlyNamesOfTheMemberAreAccepted() throws IOException {
    try (EmbeddedServer server = start()) {
      for (String host : List.of("page.test:2379", "localhost.page.test", "127.0.0.1.page.test")) {
        assertThat(get(server, KEY, host))
            .startsWith("HTTP/1.1 421")
            .contains("--host-whitelist")
            .doesNotContain("secret");
      }
      for (String host :
          List.of("localhost", "LocalHost:1", "10.0.0.1:2379", "[::1]:2379", "own.test:1", "")) {
        assertThat(get(server, KEY, host)).as(host).contains("secret");
      }
      assertThat(get(server, "/health", "page.test")).startsWith("HTTP/1.1 200");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "127.0.0.1,proxy.test"})
  void theUsersListReplacesThatRule(String hosts) throws IOException {
    try (EmbeddedServer server = start("--host-whitelist=" + hosts)) {
      assertThat(get(server, KEY, "proxy.test")).contains("secret");
    }
  }

  private static EmbeddedServer start(String... flags) {
    ServerConfig given =
        ServerSettings.toConfig(CommandLine.read(ServerFlags.table(), List.of(flags), Map.of()));
    ListenerConfig listeners =
        ListenerConfig.DEFAULT.withAdvertisedClientUrls(List.of(URI.create("http://Own.test:1")));
    EmbeddedServer server =
        V2Api.start(ServerConfig.DEFAULT.withHttp(given.http()).withListeners(listeners));
    V2Http.of(server).ok("PUT /k value=secret");
    return server;
  }

  private static String get(EmbeddedServer server, String path, String host) throws IOException {
    URI url = server.clientUrls().get(0);
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket.setSoTimeout((int) V2Http.TIMEOUT.toMillis());
      String request = "GET " + path + " HTTP/1.1\r\nConnection: close\r\nHost: " + host;
      socket.getOutputStream().write((request + "\r\n\r\n").getBytes(ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }
}
