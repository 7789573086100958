package io.cornerstone.cli.console.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A proxy and the console could disagree on the end of an HTTP/1.0 request. */
class OldHttpIT {
  private static final String LAST = "GET / HTTP/1.1;Host: localhost;Connection: close;;";

  @Test
  void theConsoleAnswersOneRequestOnAConnection() throws IOException {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        ConsoleServer console = start(server)) {
      for (String fields :
          List.of(
              "Content-Length: 0;Content-Length: 56;;",
              "Content-Length: 0, 56;;",
              "Transfer-Encoding: chunked;;0;;",
              ";")) {
        String first = "GET / HTTP/1.0;Host: localhost;Connection: keep-alive;" + fields;
        assertThat(send(console, first + LAST)).as(fields).containsOnlyOnce("HTTP/1.1 ");
      }
      assertThat(send(console, "GET / HTTP/1.1;Host: localhost;;" + LAST))
          .containsSubsequence("HTTP/1.1 200", "HTTP/1.1 200");
    }
  }

  private static ConsoleServer start(EmbeddedServer server) throws IOException {
    ConsoleSettings settings =
        new ConsoleSettings(
            ClientConfig.DEFAULT.withEndpoints(List.of(server.clientUrls().get(0).toString())),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            /* allowsWrites= */ false);
    return ConsoleServer.start(settings, InstantSource.system(), line -> {});
  }

  private static String send(ConsoleServer console, String lines) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), console.url().getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(lines.replace(";", "\r\n").getBytes(ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }
}
