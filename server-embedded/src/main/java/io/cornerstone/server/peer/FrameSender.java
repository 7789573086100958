package io.cornerstone.server.peer;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes the batches of one call as {@link PeerFrames}, in order. On the event loop of the
 * connection it writes to the socket at once. A large batch passes through small network buffers,
 * as the socket takes them. Thread-safe.
 */
final class FrameSender {
  /** Bytes that the socket has not taken, from which on the sender is not ready. */
  static final long UNSENT_BYTES_MAX = 64 << 10;

  /** The frames in one network buffer: 128 KiB. */
  private static final int PARTS_PER_BUFFER = 8;

  private final ChannelHandlerContext connection;
  private final int call;
  private final Runnable onReady;
  private final Runnable drain = this::drain;

  // The event loop uses it too, or its batches would overtake those of other threads.
  private final Queue<ByteBuffer> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong unsentBytes = new AtomicLong();

  // Event loop only.
  private @Nullable ByteBuffer rest; // Of the batch that was begun.
  private long bufferedBytes; // The unsent bytes that the connection has.
  private boolean hasFailed;
  private @Nullable Runnable whenDrained;

  /**
   * @param connection the context of the HTTP/2 handler
   * @param onReady called on the event loop when {@link #isReady} may have become true
   */
  FrameSender(ChannelHandlerContext connection, int call, Runnable onReady) {
    this.connection = connection;
    this.call = call;
    this.onReady = onReady;
  }

  boolean isReady() {
    return unsentBytes.get() < UNSENT_BYTES_MAX;
  }

  /** Takes the remaining bytes of an encoded batch, which the caller must not change. */
  void write(ByteBuffer batch) {
    unsentBytes.addAndGet(batch.remaining());
    queue.add(batch);
    if (connection.executor().inEventLoop()) {
      drain();
    } else {
      later(drain);
    }
  }

  /**
   * Runs a task on the event loop when the connection has all batches, unless a write fails. Call
   * it once, after the last batch.
   */
  void afterWrites(Runnable task) {
    later(() -> {
      whenDrained = task;
      drain();
    });
  }

  private void later(Runnable task) {
    try {
      connection.executor().execute(task);
    } catch (RejectedExecutionException e) {
      // The event loop has ended, and has closed the connection.
    }
  }

  private boolean hasMore() {
    return rest != null || !queue.isEmpty();
  }

  private void drain() {
    try {
      while (!hasFailed && hasMore() && bufferedBytes < UNSENT_BYTES_MAX) {
        writeBuffer();
      }
    } catch (OutOfMemoryError e) {
      fail();
    }
    connection.flush();
    final Runnable last = whenDrained;
    if (last != null && !hasFailed && !hasMore()) {
      whenDrained = null;
      last.run();
    }
  }

  private void writeBuffer() {
    final ByteBuffer batch = rest != null ? rest : queue.remove();
    final int from = batch.position();
    final var frames = PeerFrames.batch(connection.alloc(), call, batch, PARTS_PER_BUFFER);
    final int bytes = batch.position() - from;
    rest = batch.hasRemaining() ? batch : null;
    bufferedBytes += bytes;
    connection.write(frames).addListener(write -> written(bytes, write.isSuccess()));
  }

  private void written(int bytes, boolean isSuccess) {
    if (!isSuccess) {
      fail();
      return;
    }
    if (bufferedBytes >= UNSENT_BYTES_MAX && bufferedBytes - bytes < UNSENT_BYTES_MAX) {
      later(drain);
    }
    bufferedBytes -= bytes;
    if (unsentBytes.getAndAdd(-bytes) >= UNSENT_BYTES_MAX) {
      later(onReady);
    }
  }

  /**
   * No frame may follow the gap. Closing the connection ends the call, and the link opens another.
   */
  private void fail() {
    hasFailed = true;
    connection.close();
  }
}
