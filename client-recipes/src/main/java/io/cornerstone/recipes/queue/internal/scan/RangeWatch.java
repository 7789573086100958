package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import java.util.List;
import java.util.function.Consumer;

/**
 * Watches a range of the queue, so that later reads need not scan it again. It reports the events,
 * or that some are lost.
 */
public final class RangeWatch implements WatchListener {
  private final Consumer<List<WatchEvent>> onEvents;
  private final Runnable onLost;
  private volatile boolean isClosed;

  private RangeWatch(Consumer<List<WatchEvent>> onEvents, Runnable onLost) {
    this.onEvents = onEvents;
    this.onLost = onLost;
  }

  /** Both listeners run on the callback executor. A server without room causes a loss. */
  public static Registration start(
      Client client, Watch watch, Consumer<List<WatchEvent>> onEvents, Runnable onLost) {
    RangeWatch listener = new RangeWatch(onEvents, onLost);
    Watcher watcher = watch.listen(new WatchRetry(client, listener));
    return () -> {
      listener.isClosed = true;
      watcher.close();
    };
  }

  @Override
  public void onEvents(WatchBatch batch) {
    if (!isClosed) {
      onEvents.accept(batch.events());
    }
  }

  @Override
  public void onClosed(WatchEnd end) {
    if (!isClosed) {
      onLost.run();
    }
  }
}
