package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test accepts the connections from member one to member two, and relays only some. */
class StuckAttemptIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** An empty SETTINGS frame, which completes the handshake of HTTP/2. */
  private static final byte[] SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ServerSocket front = new ServerSocket(0, 50, LOOPBACK);
  private final URI frontUrl = URI.create("http://127.0.0.1:" + front.getLocalPort());
  private final Side one = new Side(1, 0, true);
  private final Side two = new Side(2, 0, true);

  StuckAttemptIT() throws IOException {
    front.setSoTimeout(60_000);
  }

  @AfterEach
  void stop() throws Exception {
    one.close();
    two.close();
    front.close();
    threads.shutdown();
  }

  /** After the handshake no deadline runs, and the pings would be answered. */
  @Test
  void aCallFromThePeerEndsAnAttemptThatIsStuck() throws IOException {
    one.talkTo(7, 7, Map.of(2L, List.of(frontUrl)));
    try (Socket stuck = front.accept()) {
      stuck.getOutputStream().write(SETTINGS);
      var _ = threads.submit(() -> answerPings(stuck));

      two.talkTo(one, 7, 7);

      try (Socket second = front.accept()) {
        assertConnectsThrough(second);
      }
    }
  }

  @Test
  void aSlowHandshakeIsNotGivenUpForAnotherUrlBeforeItsDeadline() throws IOException {
    final long start = System.nanoTime();
    one.talkTo(7, 7, Map.of(2L, List.of(frontUrl, two.url())));
    two.talkTo(7, 7, Map.of());
    try (Socket slow = front.accept()) {
      slow.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
    assertThat(System.nanoTime() - start).isGreaterThan(2_000_000_000L);
    Eventually.holds(() -> one.network().isConnected(2));
  }

  private static Void answerPings(Socket caller) throws IOException {
    final DataInputStream frames = new DataInputStream(caller.getInputStream());
    frames.skipNBytes(24); // The preface.
    while (true) {
      final byte[] head = new byte[SETTINGS.length];
      frames.readFully(head);
      final byte[] payload = frames.readNBytes(ByteBuffer.wrap(head).getInt() >>> 8);
      if (head[3] == 6) {
        head[4] = 1; // The acknowledgement of a PING.
        caller.getOutputStream().write(head);
        caller.getOutputStream().write(payload);
      }
    }
  }

  private void assertConnectsThrough(Socket caller) throws IOException {
    try (Socket called = new Socket(LOOPBACK, two.url().getPort())) {
      relay(caller, called);
      relay(called, caller);
      Eventually.holds(() -> one.network().isConnected(2));
    }
  }

  private void relay(Socket from, Socket to) {
    var _ = threads.submit(() -> from.getInputStream().transferTo(to.getOutputStream()));
  }
}
