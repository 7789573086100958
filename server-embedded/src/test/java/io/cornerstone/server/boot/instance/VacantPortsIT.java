package io.cornerstone.server.boot.instance;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.peer.EventLoops;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VacantPortsIT {
  private static final String OK = "HTTP/1.1 200";

  private final URI url = URI.create("http://127.0.0.1:" + FreePorts.one());
  private final List<Socket> open = new ArrayList<>();

  @Test
  void connectionsBeyondTheBudgetAreRefusedUntilOthersEnd() throws IOException {
    final ServerConfig config =
        ServerConfig.DEFAULT.withListeners(ListenerConfig.DEFAULT.withClientUrls(List.of(url)));
    try (EventLoops loops = EventLoops.start("vacant")) {
      final VacantPorts ports =
          new VacantPorts(config, loops, Optional.empty(), () -> "", () -> "");
      ports.open();
      try {
        String status = OK;
        while (status.equals(OK) && open.size() < 1000) {
          status = probe();
        }
        assertThat(status).isEqualTo("HTTP/1.1 503");
        assertThat(open).hasSizeGreaterThan(500);

        closeConnections();
        Eventually.holds(() -> probe().equals(OK));
      } finally {
        closeConnections();
        ports.close();
      }
    }
  }

  /** Returns the start of the answer on a new connection, which stays open. */
  private String probe() {
    try {
      final Socket socket = new Socket(url.getHost(), url.getPort());
      open.add(socket);
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write("GET /livez HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
      return new String(socket.getInputStream().readNBytes(OK.length()), US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void closeConnections() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
  }
}
