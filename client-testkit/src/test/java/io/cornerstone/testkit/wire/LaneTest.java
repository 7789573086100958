package io.cornerstone.testkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.testkit.cluster.Polling;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LaneTest {
  private final Lane lane = new Lane();

  @Test
  void aDropLastsUntilItsConnectionsAreClosed() throws IOException {
    List<Boolean> droppingAtClose = new ArrayList<>();
    lane.add(() -> droppingAtClose.add(lane.has(Effect.Kind.DROP)));
    Effect drop = Effect.of(Effect.Kind.DROP);

    lane.begin(drop);
    lane.end(drop);

    assertThat(droppingAtClose).containsExactly(true);
    assertThat(lane.isClear()).isTrue();
  }

  @Test
  void bytesThatFillTheBufferOfAHeldLaneArriveOnce() throws Exception {
    byte[] sent = new byte[5 << 20];
    new Random(TestSeeds.vary(1)).nextBytes(sent);
    MemorySocket socket = new MemorySocket(sent);
    LanePump pump = new LanePump(lane, socket, socket);
    FutureTask<Boolean> copied =
        new FutureTask<>(() -> {
          pump.run();
          return true;
        });
    Thread thread = new Thread(copied);

    lane.begin(Effect.of(Effect.Kind.HOLD));
    thread.start();
    Polling.await(
        Duration.ofMinutes(1),
        "the pump to stop reading",
        () -> thread.getState() == Thread.State.TIMED_WAITING);
    int unread = socket.input.available();
    lane.clear();
    copied.get(1, TimeUnit.MINUTES);

    assertThat(unread).isPositive();
    assertThat(Arrays.mismatch(socket.output.toByteArray(), sent)).isEqualTo(-1);
  }

  private static final class MemorySocket extends Socket {
    final ByteArrayInputStream input;
    final ByteArrayOutputStream output = new ByteArrayOutputStream();

    MemorySocket(byte[] bytes) {
      input = new ByteArrayInputStream(bytes);
    }

    @Override
    public InputStream getInputStream() {
      return input;
    }

    @Override
    public OutputStream getOutputStream() {
      return output;
    }

    @Override
    public void setSoTimeout(int millis) {
      // A read from memory never waits.
    }
  }
}
