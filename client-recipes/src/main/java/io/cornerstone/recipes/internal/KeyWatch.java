package io.cornerstone.recipes.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Waits for the first change of one or several keys, and then closes itself. */
public final class KeyWatch implements Registration {
  private final Client client;
  private final Listener listener;
  private final Slot watcher = new Slot();
  private final AtomicBoolean isOver = new AtomicBoolean(); // The listener gets no further call.

  /** Receives at most one call, on the callback executor. */
  public interface Listener {
    /**
     * A key has changed, or may have changed in a compacted or replaced history. The listener must
     * read the current state.
     *
     * @param isDeleted whether a key was certainly deleted
     */
    void onChange(boolean isDeleted);

    /** The cluster refuses the watch. */
    void onRefused(EtcdException reason);
  }

  public KeyWatch(Client client, Listener listener) {
    this.client = client;
    this.listener = listener;
  }

  /**
   * Starts with the events of this revision. Call it once. Has no effect if this watch is closed.
   */
  public void start(Bytes key, long from) {
    start(client.watch().key(key), from);
  }

  /** As {@link #start(Bytes, long)}, but waits for the deletion of any key with a prefix. */
  public void startForDeletions(Bytes prefix, long from) {
    start(client.watch().prefix(prefix).withoutPuts(), from);
  }

  /**
   * etcd before 3.4.36 and 3.5.18 omits the deletions of the compacted revision, also if it
   * compacts while a watcher catches up. So a watcher that turns out to start in the past is
   * replaced by one that starts a revision earlier, which ends as compacted instead. Starting all
   * there would delay them: etcd serves the past only every 100 ms.
   */
  private void start(Watch watch, long from) {
    var unused =
        listen(watch.from(from), from)
            .created()
            .thenAccept(
                revision -> {
                  if (revision >= from && !isOver.get()) {
                    listen(watch.from(from - 1), from);
                  }
                });
  }

  @CanIgnoreReturnValue
  private Watcher listen(Watch watch, long from) {
    Watcher started = watch.listen(new Events(from));
    watcher.put(started::close);
    return started;
  }

  private void changed(boolean isDeleted) {
    if (isOver.compareAndSet(false, true)) {
      watcher.close();
      listener.onChange(isDeleted);
    }
  }

  @Override
  public void close() {
    isOver.set(true);
    watcher.close();
  }

  private final class Events implements WatchListener {
    private final long from;

    Events(long from) {
      this.from = from;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      List<WatchEvent> changes =
          batch.events().stream().filter(event -> event.modRevision() >= from).toList();
      if (!changes.isEmpty()) {
        changed(changes.stream().anyMatch(WatchEvent.Delete.class::isInstance));
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      if (end instanceof WatchEnd.Closed || isOver.getAndSet(true)) {
        return;
      }
      if (end instanceof WatchEnd.Refused refused && !refused.isHistoryChange()) {
        listener.onRefused(
            new EtcdException(
                StatusCode.FAILED_PRECONDITION, refused.error().orElse(null), refused.reason()));
      } else {
        listener.onChange(false);
      }
    }
  }
}
