package io.cornerstone.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.MemoryBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that writes its own HTTP/2 frames, and completes no request. */
class StalledSenderIT {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int END_HEADERS = 4;

  @Test
  void itHoldsOnlyWhatItHasAnnouncedAndHoldsUpNobody(@TempDir Path root) throws IOException {
    final LimitConfig small = LimitConfig.DEFAULT.withMemoryBudgetBytes(MemoryBudget.BYTES_MIN);
    try (Cluster cluster = Cluster.start(root, 1, config -> config.withLimits(small))) {
      final URI url = cluster.member(0).clientUrls().get(0);
      try (Socket socket = new Socket(url.getHost(), url.getPort())) {
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        send(socket, SETTINGS, 0, 0, new byte[0]);
        beginPut(socket, 1, 1_500_000); // Takes all the room.
        beginPut(socket, 3, 3000);

        send(socket, DATA, 0, 3, new byte[3001]);
        send(socket, DATA, 0, 3, new byte[3001]);
        awaitText(socket, "Too many requests");

        cluster.client(0).put("k", "v".repeat(1_000_000));
      }
    }
  }

  private static void beginPut(Socket socket, int stream, int bytes) throws IOException {
    final ByteArrayOutputStream headers = new ByteArrayOutputStream();
    for (String header :
        List.of(
            ":method POST",
            ":scheme http",
            ":path /etcdserverpb.KV/Put",
            ":authority localhost",
            "content-type application/grpc",
            "te trailers")) {
      headers.write(0); // A literal name and value follow.
      for (String part : header.split(" ", 2)) {
        headers.write(part.length());
        headers.writeBytes(part.getBytes(ISO_8859_1));
      }
    }
    send(socket, HEADERS, END_HEADERS, stream, headers.toByteArray());
    send(socket, DATA, 0, stream, ByteBuffer.allocate(5).putInt(1, bytes).array());
  }

  private static void send(Socket socket, int type, int flags, int stream, byte[] payload)
      throws IOException {
    final ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
    frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(stream).put(payload);
    socket.getOutputStream().write(frame.array());
  }

  private static void awaitText(Socket socket, String text) throws IOException {
    final StringBuilder received = new StringBuilder();
    while (received.indexOf(text) < 0) {
      final int next = socket.getInputStream().read();
      assertThat(next).as("the next byte after %s", received).isNotNegative();
      received.append((char) next);
    }
  }
}
