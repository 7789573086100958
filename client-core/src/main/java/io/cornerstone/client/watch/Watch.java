package io.cornerstone.client.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * Describes what to watch; {@code listen} starts a watcher.
 *
 * <pre>{@code
 * Watcher watcher = client.watch().prefix("config/").listen(event -> reload(event));
 * watcher.created().join(); // The watcher gets every change from here on.
 * }</pre>
 *
 * <p>A watcher receives each event in its range exactly once, from its start revision on, in order
 * of revisions. Events of one revision arrive together. When a connection or member fails, the
 * watcher resumes elsewhere at the next revision. It ends only when it is closed, or with one of
 * the reasons in {@link WatchEnd}.
 *
 * <p>Immutable: each method returns a new description. By default a watch covers all keys.
 */
public interface Watch {
  /** Watches one key. */
  default Watch key(Bytes key) {
    return range(KeyRange.single(key));
  }

  /** Watches one key. */
  default Watch key(String key) {
    return range(KeyRange.single(key));
  }

  /** Watches the keys that begin with a prefix. */
  default Watch prefix(Bytes prefix) {
    return range(KeyRange.prefix(prefix));
  }

  /** Watches the keys that begin with a prefix. */
  default Watch prefix(String prefix) {
    return range(KeyRange.prefix(prefix));
  }

  /** Watches a range of keys. */
  Watch range(KeyRange range);

  /**
   * Starts with the events of this revision, past or future. By default the watcher receives the
   * events after {@link Watcher#created()}.
   *
   * <p>The default starts at the current revision of the member that serves the watcher. That
   * member may lag behind, so events may arrive that the caller has already seen in another result.
   * To continue after a known revision, pass that revision + 1.
   *
   * @throws IllegalArgumentException if the revision is not positive
   */
  Watch from(long revision);

  /** Adds the previous version of the key to each event, unless it is compacted. */
  Watch withPrevKv();

  /** Leaves out puts. */
  Watch withoutPuts();

  /** Leaves out deletes. */
  Watch withoutDeletes();

  /**
   * Asks the server to report its revision regularly while there are no events; see {@link
   * WatchListener#onProgress}.
   */
  Watch withProgressNotify();

  /**
   * Allows the server to split large messages. The listener still receives all events of a revision
   * together. Rarely needed: a watcher asks for this by itself when a revision is too large for one
   * message. etcd is slow to split a message with many events.
   */
  Watch withFragment();

  /**
   * Sets how many events may wait for a slow listener; default 10,000. Above it, the client cancels
   * the watcher at the server and resumes it at the next revision when the listener has caught up.
   * No event is lost, unless the next revision is compacted meanwhile, which ends the watcher with
   * {@link WatchEnd.Compacted}.
   *
   * <p>The watcher also pauses when 16 MiB of keys and values wait. A number above the default
   * raises that bound in proportion. A revision always arrives whole, even if it exceeds a bound.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  Watch withPendingEventsMax(int pendingEventsMax);

  /** Resyncs after a compaction; see {@link #resyncAfterCompaction(ResyncOptions)}. */
  default Watch resyncAfterCompaction() {
    return resyncAfterCompaction(ResyncOptions.DEFAULT);
  }

  /**
   * Continues after a compaction that removed the next revision, instead of ending with {@link
   * WatchEnd.Compacted}. The watcher lists its range at a revision R, reports the difference to
   * what it has reported before, and watches on from R + 1. It does the same if the cluster has
   * {@linkplain WatchEnd.Refused#isHistoryChange another history}; R and the reported versions may
   * then be older than earlier ones, and keys without an event so far are reported too. It also
   * resyncs after a revision that is {@linkplain WatchEnd.Refused#isRevisionTooLarge too large}.
   *
   * <pre>{@code
   * client.watch().prefix("config/").resyncAfterCompaction().listen(event -> {
   *   if (event instanceof WatchEvent.Put put) {
   *     config.put(put.key(), put.kv().value()); // Also correct for synthetic events.
   *   } else {
   *     config.remove(event.key());
   *   }
   * }).created().join();
   * }</pre>
   *
   * <p><b>Events.</b> The watcher reports a put for each key that exists at R and was put at or
   * after the watcher's next revision. The put has the version at R; versions in between are lost.
   * It reports a delete, with revision R, for each known key that does not exist at R. Known keys
   * are those whose puts the watcher has delivered, those of earlier resyncs, and {@link
   * ResyncOptions#knownKeys()}. A key that was created and deleted in the compacted part of the
   * history is not reported. These events are {@linkplain WatchEvent#isSynthetic() synthetic} and
   * have no previous version. They arrive in one batch in order of revisions, deletes after puts.
   * {@link WatchListener#onProgress} with R follows, then the events after R. Filters apply.
   *
   * <p>If the cluster has another history, or the list shows that a key went back, the watcher's
   * first resync also has puts for the versions from before the watcher's start, whether or not
   * they have changed: the watcher has never seen them and cannot tell. Later resyncs know them.
   *
   * <p><b>Memory.</b> The watcher keeps each known key: its bytes and about 130 more. During a
   * resync it also keeps the changed versions. If there are more than {@link
   * ResyncOptions#keysMax()} keys, the watcher stops tracking them, and the next such compaction
   * ends it.
   *
   * <p>A list that fails because the cluster is unavailable is repeated. If it is refused, for
   * example for lack of a permission, the watcher ends with {@link WatchEnd.Refused}.
   */
  Watch resyncAfterCompaction(ResyncOptions options);

  /** Starts a watcher. The consumer receives single events, on the callback executor. */
  Watcher listen(Consumer<? super WatchEvent> onEvent);

  /** Starts a watcher. The listener is called on the callback executor. */
  Watcher listen(WatchListener listener);

  /** Publishes the events; see {@link #publish(int)}. At most 256 batches wait. */
  default Flow.Publisher<WatchBatch> publish() {
    return publish(WatchSubscription.PENDING_MAX_DEFAULT);
  }

  /**
   * Publishes the events to subscribers with backpressure, on the callback executor. Each
   * subscription starts a watcher of its own.
   *
   * <p>Batches wait until the subscriber requests them. When too many wait, the client cancels the
   * watcher at the server and resumes it later, so no event is lost. The subscription fails with
   * {@link WatchEndedException} if the server refuses the watch, or if the next revision is
   * compacted meanwhile and no {@linkplain #resyncAfterCompaction() resync} was requested. It
   * completes when the client is closed. If {@code onNext} throws, the subscription is cancelled,
   * and {@code onError} gets the exception.
   *
   * <p>The watcher also pauses when 16 MiB of keys and values wait. A number above the default
   * raises that bound in proportion. A subscriber cannot see when its watcher is created, so set a
   * start revision with {@link #from}.
   *
   * @param pendingBatchesMax how many batches may wait
   * @throws IllegalArgumentException if the number is not positive
   */
  default Flow.Publisher<WatchBatch> publish(int pendingBatchesMax) {
    if (pendingBatchesMax < 1) {
      throw new IllegalArgumentException(
          "pendingBatchesMax must be positive: " + pendingBatchesMax);
    }
    return subscriber ->
        new WatchSubscription(this, pendingBatchesMax, requireNonNull(subscriber, "subscriber"))
            .start();
  }
}
