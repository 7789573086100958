package io.cornerstone.recipes.internal.watch;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.CopyCheck;
import io.cornerstone.internal.keys.CopyLoad;
import io.cornerstone.internal.keys.PacedRead;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a local copy of the keys in a range: starts a watcher, lists the keys, and applies the
 * later events. Continues after lost connections, and starts again after a compaction or a restore.
 * Ends if the client is closed, and by default if the cluster refuses a request. After each
 * reconnection, a {@link CopyCheck} looks for a restore that the client has not noticed.
 *
 * <p>The watcher comes first for the reason that {@link KeyWatch} gives. One thread at a time owns
 * the copy: first that of the list, then that of the watcher. The listener runs on it, so a slow
 * one holds the watcher back, which the steps of a {@link SerialExecutor} could not.
 */
public final class RangeFollower implements Registration {
  private static final Log LOG = Log.of(RangeFollower.class);
  private static final Duration PAUSE_FIRST = Duration.ofMillis(500);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  /** How many events may wait for the first call of the listener, which holds no watcher back. */
  private static final int EARLY_EVENTS_MAX = 10_000;

  /** As for a get, a range that takes half of the heap is refused. */
  private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;

  private final Client client;
  private final KeyRange range;
  private final Listener listener;
  private final Slot watcher = new Slot();
  private final Slot loading = new Slot();
  private final Map<Bytes, KeyValue> keys = new TreeMap<>(); // Calls come one after the other.
  private final Backoff refusals; // Owned with the copy.

  private volatile boolean isClosed;

  /**
   * Receives the keys on the callback executor, one call at a time. If a call throws an exception,
   * it is logged, and the next change is still reported.
   */
  public interface Listener {
    /**
     * The copy is complete, or has changed. Changes that arrive together cause one call.
     *
     * @param keys a view of the copy in order of keys, valid during the call
     */
    void onKeys(Map<Bytes, KeyValue> keys);

    /** Names each key that may differ in the next call of {@link #onKeys}. */
    default void onChanged(Bytes key) {}

    /** Precedes {@link #onKeys} for each deletion that the watcher has reported. */
    default void onDeleted(long revision) {}

    /** Precedes each {@link #onKeys}, with the revision that the copy is complete for. */
    default void onRevision(long revision) {}

    /** The revisions of later keys cannot be compared with those of earlier ones. */
    default void onOtherHistory() {}

    /** Whether {@link #onKeys} is called for each revision, even if several arrive together. */
    default boolean needsEachRevision() {
      return false;
    }

    /** Called for each refusal; if true, the follower lists the keys again after a pause. */
    default boolean continuesAfter(EtcdException refusal) {
      return false;
    }

    /** The last call: the cluster refuses to return the keys, or the client was closed. */
    void onEnded(EtcdException cause);
  }

  private RangeFollower(Client client, KeyRange range, Listener listener) {
    this.client = client;
    this.range = range;
    this.listener = listener;
    this.refusals = new Backoff(Environment.of(client), PAUSE_FIRST, PAUSE_MAX);
  }

  /**
   * Completes on the callback executor once the keys of a range have been seen to satisfy a
   * condition. Fails if the condition throws, the cluster refuses to serve the keys, or the client
   * is closed. Completing the future otherwise, for example by a timeout, ends the wait.
   *
   * <p>The condition is checked for the initial keys and then after each revision. A state can only
   * be missed because of a compaction, among very many changes during the first read, or while the
   * server has no room for the watcher.
   */
  public static CompletableFuture<Void> await(
      Client client, KeyRange range, Predicate<? super Map<Bytes, KeyValue>> condition) {
    return await(client, range, condition, () -> {});
  }

  /** The same for a condition that compares revisions; see {@link Listener#onOtherHistory}. */
  public static CompletableFuture<Void> await(
      Client client,
      KeyRange range,
      Predicate<? super Map<Bytes, KeyValue>> condition,
      Runnable onOtherHistory) {
    CompletableFuture<Void> result = new ParkingFuture<>();
    Listener waiting =
        new Listener() {
          @Override
          public void onKeys(Map<Bytes, KeyValue> keys) {
            try {
              if (condition.test(keys)) {
                result.complete(null);
              }
            } catch (Throwable e) {
              result.completeExceptionally(e);
            }
          }

          @Override
          public void onOtherHistory() {
            onOtherHistory.run();
          }

          @Override
          public boolean needsEachRevision() {
            return true;
          }

          @Override
          public void onEnded(EtcdException cause) {
            result.completeExceptionally(cause);
          }
        };
    RangeFollower follower = start(client, range, waiting);
    var _ = result.whenComplete((done, failure) -> follower.close());
    return result;
  }

  /** Starts to follow the keys of a range, until the follower is closed. */
  public static RangeFollower start(Client client, KeyRange range, Listener listener) {
    RangeFollower follower = new RangeFollower(client, range, listener);
    follower.list();
    return follower;
  }

  private void list() {
    if (isClosed) {
      return;
    }
    Slot own = new Slot(); // First: the watcher may be replaced at once.
    Events events = new Events(own);
    CopyLoad load = new CopyLoad(client, range, PacedRead.PAGE_KEYS_MAX, BYTES_MAX, events);
    watcher.put(own);
    loading.put(load);
    Watcher started = client.watch().range(range).listen(new WatchRetry(client, events));
    events.started = started;
    own.put(started::close);
    // If the watcher is refused, the read names the cause more exactly.
    var _ = started.created().whenComplete((revision, refused) -> load.start());
  }

  private static EtcdException asRefusal(Throwable failure) {
    return failure instanceof EtcdException refused
        ? refused
        : new EtcdException(StatusCode.INTERNAL, null, failure.toString());
  }

  private void report(long revision) {
    listener.onRevision(revision);
    call(() -> listener.onKeys(Collections.unmodifiableMap(keys)));
  }

  private void end(EtcdException cause) {
    boolean isClientClosed = cause.code() == StatusCode.CANCELLED;
    if (isClientClosed || !listener.continuesAfter(cause)) {
      call(() -> listener.onEnded(cause));
      return;
    }
    Environment.of(client).after(refusals.next(), this::list);
  }

  private void call(Runnable listenerCall) {
    if (isClosed) {
      return;
    }
    Listeners.callLogged(
        LOG, "a listener threw; it is still called for later changes", listenerCall);
  }

  @Override
  public void close() {
    isClosed = true;
    watcher.close();
    loading.close();
  }

  private final class Events implements WatchListener, CopyLoad.Listener {
    private final CompletableFuture<Void> listed = new ParkingFuture<>();
    private CompletableFuture<Void> lastCall = listed; // Only the calls of the watcher use it.
    private final Registration own;
    private final CopyCheck check =
        new CopyCheck(client, range, PacedRead.PAGE_KEYS_MAX, this::onOutdated);
    private volatile @Nullable Watcher started; // Set before the list is requested.
    private volatile boolean isOutdated;
    private volatile boolean isOtherHistory;
    private long listedAt;
    private int earlyEvents;

    Events(Registration own) {
      this.own = own;
    }

    private boolean isOverrun() {
      return earlyEvents > EARLY_EVENTS_MAX;
    }

    /** The watcher has run during the load, and each of its reconnections causes a comparison. */
    @Override
    public void onLoaded(List<KeyValue> kvs, long revision, boolean spansFailure) {
      listedAt = revision;
      keys.keySet().forEach(listener::onChanged);
      keys.clear();
      kvs.forEach(kv -> keys.put(kv.key(), kv));
      keys.keySet().forEach(listener::onChanged);
      report(listedAt);
      listed.complete(null);
    }

    @Override
    public void onFailed(Throwable cause) {
      own.close();
      end(asRefusal(cause));
    }

    /** Runs a call of the watcher after the list and all earlier calls; never if the list fails. */
    private void afterList(Runnable call) {
      lastCall = lastCall.thenRun(() -> call(call));
    }

    @Override
    public void onEvents(WatchBatch batch) {
      if (!lastCall.isDone()) {
        earlyEvents += batch.events().size();
      }
      if (isOverrun()) {
        own.close();
        return;
      }
      afterList(() ->
          apply(batch.events().stream().filter(one -> one.modRevision() > listedAt).toList()));
    }

    private void apply(List<WatchEvent> events) {
      if (events.isEmpty()) {
        return;
      }
      refusals.reset();
      long revision = 0;
      for (WatchEvent event : events) {
        if (listener.needsEachRevision() && isNext(event, revision)) {
          report(revision);
        }
        revision = event.modRevision();
        listener.onChanged(event.key());
        switch (event) {
          case WatchEvent.Put put -> keys.put(put.key(), put.kv());
          case WatchEvent.Delete _ -> {
            keys.remove(event.key());
            listener.onDeleted(revision);
          }
        }
      }
      report(revision);
    }

    /** Whether the event starts a new revision: all changes of the previous one are known. */
    private boolean isNext(WatchEvent event, long revision) {
      return revision > 0 && event.modRevision() > revision;
    }

    @Override
    public void onConnectionChange(boolean isConnected) {
      Watcher resumed = started;
      if (isConnected && resumed != null) {
        long delivered = resumed.nextRevision() - 1;
        afterList(() -> compareAt(Math.max(listedAt, delivered)));
      }
    }

    private void compareAt(long revision) {
      var copy =
          keys.values().stream().map(kv -> new CopyCheck.Key<>(kv.key(), kv, kv.value().size()));
      var snapshot = new CopyCheck.Snapshot<>(revision, copy.toList(), kv -> kv, () -> {});
      check.request(() -> snapshot);
    }

    /** Ends the watcher, so that a list follows its last call. */
    private void onOutdated(Throwable cause, boolean isProven) {
      isOtherHistory = isProven;
      isOutdated = true;
      own.close();
    }

    @Override
    public void onClosed(WatchEnd end) {
      check.close();
      if (isOtherHistory
          || (end instanceof WatchEnd.Refused refused && refused.isHistoryChange())) {
        afterList(listener::onOtherHistory);
      }
      if (isOutdated) {
        afterList(() -> list());
        return;
      }
      if (isOverrun()) {
        LOG.warn(
            "a listener is far behind; its keys are read again when it has returned: {}",
            range.key());
        afterList(() -> list());
        return;
      }
      afterList(
          end instanceof WatchEnd.Closed
              ? () -> end(new EtcdException(StatusCode.CANCELLED, null, "the client is closed"))
              : () ->
                  KeyWatch.refusal(end)
                      .ifPresentOrElse(RangeFollower.this::end, RangeFollower.this::list));
    }
  }
}
