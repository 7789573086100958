package io.cornerstone.client.cache;

import io.cornerstone.client.internal.history.KeyVersion;
import io.cornerstone.internal.keys.CopyCheck;

/**
 * Decides whether the content of a cache is known to belong to the history of the cluster.
 *
 * <p>A digest has only revisions, which another history may use again. An open watch stream stays
 * in one history, so the content is in doubt only after the stream was lost, or after a
 * contradiction. The feed then {@linkplain Feed#verify compares} it with the cluster: at once after
 * a reconnection or a contradiction, and without a stream when a read needs it.
 *
 * <p>Doubts are numbered. A comparison or a list removes those that arose before it began. The
 * state is guarded by the lock of the cache, which must not be held for {@link #request} and {@link
 * #pursue}.
 */
final class Proof {
  private final Object lock;
  private final CacheContent<?> content;
  private final Feed feed;
  private final Runnable whenProven;
  private long lastDoubt;
  // The last doubt that concerns all reads.
  private long commonDoubt;
  private long wanted;
  // The last doubt that a requested comparison covers.
  private long requested;
  private long removed;
  private boolean isDisconnected;

  Proof(Object lock, CacheContent<?> content, Feed feed, Runnable whenProven) {
    this.lock = lock;
    this.content = content;
    this.feed = feed;
    this.whenProven = whenProven;
  }

  /** The doubt of a read that has got its digest. Without a stream, each read has a new one. */
  long doubtOfRead() {
    synchronized (lock) {
      return isDisconnected ? ++lastDoubt : commonDoubt;
    }
  }

  /** Whether a read with this doubt may use the content. */
  boolean holds(long doubt) {
    synchronized (lock) {
      return removed >= Math.max(doubt, commonDoubt);
    }
  }

  /** The stream was lost. */
  void disconnected() {
    synchronized (lock) {
      isDisconnected = true;
      doubt(false);
    }
  }

  /** Another stream serves the watcher. */
  void reconnected() {
    synchronized (lock) {
      isDisconnected = false;
      doubt(true);
    }
  }

  /** The content was replaced by a list, and gets a new watcher. {@link #pursue} must follow. */
  void listed() {
    synchronized (lock) {
      removed = lastDoubt;
      isDisconnected = false;
      if (feed.listSpansFailure()) {
        doubt(true);
      }
    }
  }

  /** Events were applied. */
  void applied() {
    synchronized (lock) {
      if (content.takeContradiction()) {
        doubt(true);
      }
    }
  }

  /** A read waits. Starts a comparison if it needs one. */
  void request(long doubt, RangeDigest digest) {
    synchronized (lock) {
      if (content.contradicts(digest)) {
        doubt(true);
      }
      wanted = Math.max(wanted, Math.max(doubt, commonDoubt));
    }
    pursue();
  }

  /** Requests a comparison if one is wanted. */
  void pursue() {
    synchronized (lock) {
      boolean isCovered = Math.max(removed, requested) >= wanted;
      if (isCovered || content.awaitsList() || content.revision() == 0) {
        return;
      }
      requested = lastDoubt;
    }
    feed.verify(this::snapshot);
  }

  private CopyCheck.Snapshot<KeyVersion> snapshot() {
    synchronized (lock) {
      long upTo = lastDoubt;
      return new CopyCheck.Snapshot<>(
          content.revision(), content.copyVersions(), KeyVersion::of, () -> proven(upTo));
    }
  }

  private void doubt(boolean isUrgent) {
    commonDoubt = ++lastDoubt;
    if (isUrgent) {
      wanted = commonDoubt;
    }
  }

  private void proven(long upTo) {
    synchronized (lock) {
      removed = Math.max(removed, upTo);
    }
    whenProven.run();
  }
}
