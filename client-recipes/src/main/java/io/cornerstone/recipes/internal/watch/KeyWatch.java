package io.cornerstone.recipes.internal.watch;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.UrgentReads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Waits for the first change of an existing key, and then closes itself.
 *
 * <p>The watcher starts at the current revision, and a read covers the revisions before it. etcd
 * serves a watcher that starts in the past only every 100 ms, and before 3.4.36 and 3.5.18 omits
 * the deletions of a compacted revision.
 */
public final class KeyWatch implements Registration {
  private final Client client;
  private final Listener listener;
  private final Slot watcher = new Slot();
  private final AtomicBoolean isOver = new AtomicBoolean(); // The listener gets no further call.

  /** Receives at most one call, on the callback executor. */
  public interface Listener {
    /**
     * The key has changed, or may have changed in a compacted or replaced history. The listener
     * must read the current state.
     *
     * @param isDeleted whether the key was certainly deleted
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
   * Waits for a change at this revision or later. Call it once. Has no effect if this watch is
   * closed.
   *
   * @param key exists at the revision before {@code from}
   */
  public void start(Bytes key, long from) {
    Watcher started = client.watch().key(key).listen(new WatchRetry(client, new Events(from)));
    watcher.put(started::close);
    var _ =
        started
            .created()
            .thenAccept(revision -> {
              if (revision != from - 1) {
                recheck(key, from);
              }
            });
  }

  /**
   * Starts a watch whose outcome is a step of a recipe. If another step closes the result, neither
   * action runs.
   */
  public static Registration inSteps(
      Client client,
      SerialExecutor steps,
      Bytes key,
      long from,
      Runnable onChange,
      Consumer<EtcdException> onRefused) {
    AtomicBoolean isClosed = new AtomicBoolean();
    Listener listener =
        new Listener() {
          @Override
          public void onChange(boolean isDeleted) {
            run(onChange);
          }

          @Override
          public void onRefused(EtcdException reason) {
            run(() -> onRefused.accept(reason));
          }

          private void run(Runnable step) {
            steps.execute(() -> {
              if (!isClosed.get()) {
                step.run();
              }
            });
          }
        };
    KeyWatch watch = new KeyWatch(client, listener);
    watch.start(key, from);
    return () -> {
      isClosed.set(true);
      watch.close();
    };
  }

  /** The failure that the end of a watcher means; empty if a new read and watcher can follow. */
  public static Optional<EtcdException> refusal(WatchEnd end) {
    return end instanceof WatchEnd.Refused refused && !refused.isHistoryChange()
        ? Optional.of(
            new EtcdException(
                StatusCode.FAILED_PRECONDITION, refused.error().orElse(null), refused.reason()))
        : Optional.empty();
  }

  private void recheck(Bytes key, long from) {
    if (isOver.get()) {
      return;
    }
    GetOptions keysOnly = GetOptions.DEFAULT.withKeysOnly();
    var _ =
        Retry.untilAnswered(
                client, () -> UrgentReads.of(client).get(key, keysOnly), failure -> isOver.get())
            .whenComplete((read, failure) -> {
              // After a failure, the read of the listener meets it and reports it.
              if (failure != null || !isUnchanged(read, from)) {
                changed(false);
              }
            });
  }

  private static boolean isUnchanged(GetResult read, long from) {
    return read.revision() >= from - 1 // Otherwise the cluster was restored.
        && read.first().filter(kv -> kv.modRevision() < from).isPresent();
  }

  private void changed(boolean isDeleted) {
    if (isOver.compareAndSet(false, true)) {
      close();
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
      refusal(end).ifPresentOrElse(listener::onRefused, () -> listener.onChange(false));
    }
  }
}
