package io.cornerstone.server.rpc.budget;

import io.cornerstone.server.watch.WatchStream;
import io.grpc.Context;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Admits the large events of one watch stream to the {@link ResponseBudget}. One event for many
 * streams would otherwise exceed it before any client could read. Thread-safe.
 */
public final class EventRoom {
  /** Set while a stream with a {@link ClientSocket} starts. */
  public static final Context.Key<EventRoom> KEY = Context.key("event room");

  private static final long RETRY_MILLIS = 50;

  private final ResponseBudget budget;
  private final ClientSocket socket;
  private final Context call;
  private final AtomicBoolean isWaiting = new AtomicBoolean();

  EventRoom(ResponseBudget budget, ClientSocket socket, Context call) {
    this.budget = budget;
    this.socket = socket;
    this.call = call;
  }

  /** That of the stream's connection; null if it has none, like a connection of the gateway. */
  public @Nullable BatchUnwrapper unwrapper() {
    return socket.channel().pipeline().get(BatchUnwrapper.class);
  }

  /** Returns false if the events do not fit now, and tells the stream when they may. */
  public boolean reserve(long bytes, WatchStream stream) {
    if (bytes <= LargeResponses.SMALL_BYTES_MAX
        || budget.reserveEvents(bytes * socket.expansion())) {
      return true;
    }
    if (!isWaiting.getAndSet(true)) {
      checkLater(stream);
    }
    return false;
  }

  /**
   * Ends a reservation after the sender, which is ahead on the event loop, has claimed the room.
   */
  public void queued(long bytes) {
    if (bytes > LargeResponses.SMALL_BYTES_MAX) {
      schedule(0, () -> budget.releaseEvents(bytes * socket.expansion()));
    }
  }

  private void checkLater(WatchStream stream) {
    schedule(
        RETRY_MILLIS,
        () -> {
          if (budget.hasRoomForEvents()) {
            isWaiting.set(false);
            stream.ready();
          } else if (!call.isCancelled()) {
            checkLater(stream);
          }
        });
  }

  private void schedule(long millis, Runnable task) {
    try {
      var unused = socket.channel().eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      // The server is stopping.
    }
  }
}
