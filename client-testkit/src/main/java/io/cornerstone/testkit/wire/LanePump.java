package io.cornerstone.testkit.wire;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Copies the bytes of one direction of a connection, with the faults of its lane. One thread. */
final class LanePump {
  private static final int CHUNK_BYTES = 16 * 1024;

  /** The pump stops reading at this number of waiting chunks, like a network with full buffers. */
  private static final int WAITING_MAX = 256;

  /** Interval at which waiting chunks are checked. */
  private static final int LOOK_MILLIS = 2;

  /** TCP repeats a lost packet after about this time. */
  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Lane lane;
  private final Socket from;
  private final Socket to;
  private final Deque<Chunk> waiting = new ArrayDeque<>();
  private int timeoutMillis;

  private record Chunk(byte[] bytes, long dueNanos) {}

  LanePump(Lane lane, Socket from, Socket to) {
    this.lane = lane;
    this.from = from;
    this.to = to;
  }

  /** Copies until one end closes. */
  void run() throws IOException {
    InputStream input = from.getInputStream();
    byte[] buffer = new byte[CHUNK_BYTES];
    int count = 0;
    while (count >= 0 && !to.isClosed()) {
      writeDue();
      if (waiting.size() >= WAITING_MAX) {
        pause();
        continue;
      }
      count = read(input, buffer);
      if (count > 0 && !lane.has(Effect.Kind.DROP)) {
        pass(buffer, count);
      }
    }
    while (!waiting.isEmpty() && !to.isClosed()) {
      writeDue();
      pause();
    }
  }

  /** Returns the number of bytes; 0 if waiting chunks must be checked first. */
  private int read(InputStream input, byte[] buffer) throws IOException {
    int timeout = waiting.isEmpty() ? 0 : LOOK_MILLIS;
    if (timeout != timeoutMillis) {
      from.setSoTimeout(timeout);
      timeoutMillis = timeout;
    }
    try {
      return input.read(buffer);
    } catch (SocketTimeoutException e) {
      return 0;
    }
  }

  private void pass(byte[] buffer, int count) throws IOException {
    if (lane.isClear() && waiting.isEmpty()) {
      to.getOutputStream().write(buffer, 0, count);
      return;
    }
    long delay = lane.delayNanos() + (lane.losesNext() ? REPEAT_NANOS : 0);
    waiting.add(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + delay));
  }

  /** Writes the chunks whose time has come, in order. */
  private void writeDue() throws IOException {
    if (lane.has(Effect.Kind.DROP)) {
      waiting.clear();
    }
    while (!waiting.isEmpty() && !lane.has(Effect.Kind.HOLD)) {
      // Without faults, the rest of a delay is skipped.
      if (!lane.isClear() && waiting.element().dueNanos() - System.nanoTime() > 0) {
        return;
      }
      to.getOutputStream().write(waiting.remove().bytes());
    }
  }

  private static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
  }
}
