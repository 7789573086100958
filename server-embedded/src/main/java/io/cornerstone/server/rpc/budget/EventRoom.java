package io.cornerstone.server.rpc.budget;

import io.grpc.Context;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Admits the events of one watch stream: small ones to its {@link StreamBacklog} if they fit, and
 * all others to the {@link ResponseBudget}. One event for many streams would otherwise exceed that
 * before any client could read. Thread-safe.
 */
public final class EventRoom {
  /** Set while a stream with a {@link ClientSocket} starts. */
  public static final Context.Key<EventRoom> KEY = Context.key("event room");

  private static final long RETRY_MILLIS = 50;

  private final ResponseBudget budget;
  private final StreamBacklog backlog;
  private final ClientSocket socket;
  private final Context call;
  private final AtomicBoolean isWaiting = new AtomicBoolean();
  private final AtomicLong reservedBytes = new AtomicLong();

  EventRoom(ResponseBudget budget, StreamBacklog backlog, ClientSocket socket, Context call) {
    this.backlog = backlog;
    this.budget = budget;
    this.socket = socket;
    this.call = call;
  }

  /** That of the stream's connection; null if it has none, like a connection of the gateway. */
  public @Nullable BatchUnwrapper unwrapper() {
    return socket.channel().pipeline().get(BatchUnwrapper.class);
  }

  /** Returns false if the events do not fit now, and runs {@code onRoom} when they may. */
  public boolean reserve(long bytes, Runnable onRoom) {
    final long expanded = bytes * socket.expansion();
    if (bytes <= LargeResponses.SMALL_BYTES_MAX && backlog.offer(expanded)) {
      return true;
    }
    if (budget.reserveEvents(socket.channel(), expanded)) {
      reservedBytes.addAndGet(expanded);
      return true;
    }
    if (!isWaiting.getAndSet(true)) {
      checkLater(expanded, onRoom);
    }
    return false;
  }

  /**
   * Ends a reservation after the sender, which is ahead on the event loop, has claimed the room.
   */
  public void queued() {
    if (reservedBytes.get() > 0) {
      final long bytes = reservedBytes.getAndSet(0);
      schedule(0, () -> budget.releaseEvents(socket.channel(), bytes));
    }
  }

  private void checkLater(long bytes, Runnable onRoom) {
    schedule(
        RETRY_MILLIS,
        () -> {
          if (budget.hasRoomForEvents(socket.channel(), bytes)) {
            isWaiting.set(false);
            onRoom.run();
          } else if (!call.isCancelled()) {
            checkLater(bytes, onRoom);
          }
        });
  }

  private void schedule(long millis, Runnable task) {
    try {
      var _ = socket.channel().eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      // The server is stopping.
    }
  }
}
