package io.cornerstone.it.cache;

import io.cornerstone.client.Client;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import org.jspecify.annotations.Nullable;

/** Disconnects a watcher from its listener, and ends it in place of the server. */
final class CutWatch {
  private volatile @Nullable Valve latest;

  Keyspace of(Client client) {
    return new Tap(
        client,
        call -> {
          if (call.is("listen") && call.arguments()[0] instanceof WatchListener listener) {
            Valve valve = new Valve(listener);
            latest = valve;
            call.arguments()[0] = valve;
          }
          return call.proceed();
        });
  }

  /** Waits for the watcher, which starts after the initial list, and disconnects it. */
  void cut() {
    Eventually.holds(() -> latest != null);
    valve().open = false;
  }

  void end(WatchEnd end) {
    valve().listener.onClosed(end);
  }

  private Valve valve() {
    Valve valve = latest;
    if (valve == null) {
      throw new IllegalStateException("there is no watcher");
    }
    return valve;
  }

  private static final class Valve implements WatchListener {
    final WatchListener listener;
    volatile boolean open = true;

    Valve(WatchListener listener) {
      this.listener = listener;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      if (open) {
        listener.onEvents(batch);
      }
    }

    @Override
    public void onProgress(long revision) {
      if (open) {
        listener.onProgress(revision);
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      if (open) {
        listener.onClosed(end);
      }
    }
  }
}
