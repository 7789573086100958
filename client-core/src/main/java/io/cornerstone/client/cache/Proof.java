package io.cornerstone.client.cache;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.internal.history.KeyVersion;
import java.util.Map;

/**
 * Decides whether the content of a cache is known to belong to the history of the cluster.
 *
 * <p>A digest has only revisions, which another history may use again. An open watch stream stays
 * in one history, so the content is in doubt only after the stream was lost, or after a
 * contradiction. The feed then {@linkplain Feed#verify compares} it with the cluster: at once after
 * a contradiction, otherwise when a read needs it. One comparison runs at a time.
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
  private long removed;
  private boolean isDisconnected;
  private boolean isComparing;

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
  void reconnected(boolean areReadsWaiting) {
    synchronized (lock) {
      isDisconnected = false;
      doubt(areReadsWaiting);
    }
  }

  /** The content was replaced by a list, and gets a new watcher. */
  void listed() {
    synchronized (lock) {
      removed = lastDoubt;
      isDisconnected = false;
      isComparing = false;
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

  /** Starts a comparison if one is wanted. */
  void pursue() {
    long upTo;
    long revision;
    Map<Bytes, KeyVersion> expected;
    synchronized (lock) {
      revision = content.revision();
      if (isComparing || removed >= wanted || content.awaitsList() || revision == 0) {
        return;
      }
      isComparing = true;
      upTo = lastDoubt;
      expected = content.copyVersions();
    }
    feed.verify(revision, expected, () -> proven(upTo));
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
      isComparing = false;
    }
    whenProven.run();
    pursue();
  }
}
