package io.cornerstone.server.peer;

import io.cornerstone.server.peer.wire.PeerBatch;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the batches of one call as {@link PeerFrames}, in order. On the event loop of the
 * connection it writes to the socket at once. Thread-safe.
 */
final class FrameSender {
  /** Bytes that the socket has not taken, from which on the sender is not ready. */
  static final long UNSENT_BYTES_MAX = 64 << 10;

  private final ChannelHandlerContext connection;
  private final int call;
  private final Runnable onReady;
  private final Runnable drain = this::drain;

  // The event loop uses it too, or its batches would overtake those of other threads.
  private final Queue<PeerBatch> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong unsentBytes = new AtomicLong();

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

  void write(PeerBatch batch) {
    unsentBytes.addAndGet(batch.getSerializedSize());
    queue.add(batch);
    if (connection.executor().inEventLoop()) {
      drain();
    } else {
      afterWrites(drain);
    }
  }

  /** Runs a task on the event loop, when the connection has all earlier batches. */
  void afterWrites(Runnable task) {
    try {
      connection.executor().execute(task);
    } catch (RejectedExecutionException e) {
      // The event loop has ended, and has closed the connection.
    }
  }

  private void drain() {
    for (PeerBatch batch = queue.poll(); batch != null; batch = queue.poll()) {
      final int bytes = batch.getSerializedSize();
      try {
        connection
            .write(PeerFrames.batch(connection.alloc(), call, batch.toByteArray()))
            .addListener(write -> written(bytes, write.isSuccess()));
      } catch (OutOfMemoryError e) {
        written(bytes, false);
      }
    }
    connection.flush();
  }

  /** After a failure, closing the connection ends the call, so that the link opens another. */
  private void written(int bytes, boolean isSuccess) {
    if (!isSuccess) {
      connection.close();
    } else if (unsentBytes.getAndAdd(-bytes) >= UNSENT_BYTES_MAX) {
      afterWrites(onReady);
    }
  }
}
