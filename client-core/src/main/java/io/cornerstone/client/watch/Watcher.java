package io.cornerstone.client.watch;

import java.util.concurrent.CompletableFuture;

/** A running watch. Thread-safe. */
public interface Watcher extends AutoCloseable {
  /**
   * Completes when a server has accepted the watcher for the first time, with the store's revision
   * at that time. A watcher without a start revision receives all events above it. If the watcher
   * ends before, the future fails with a {@link java.util.concurrent.CancellationException} as its
   * cause; {@code isCancelled()} is false. Cancelling the future does not affect the watcher.
   */
  CompletableFuture<Long> created();

  /** Completes when the watcher has ended, after the last call to the listener. */
  CompletableFuture<WatchEnd> ended();

  /**
   * The first revision whose delivery has not begun; 0 while it is unknown. After {@link #close}, a
   * watcher that starts {@linkplain Watch#from from} it misses no event and repeats none. The
   * listener may still be handling earlier events until {@link #ended} completes.
   *
   * <p>It also passes over revisions without events, but only while the watcher is open and no
   * event waits. So it stands still behind a blocked listener.
   */
  long nextRevision();

  /**
   * Ends the watcher, without waiting for the listener. Does nothing when repeated.
   *
   * <p>Events are delivered in units: one revision for a consumer, one batch for a {@link
   * WatchListener}, and always a whole resync. A unit that has begun is finished, and all later
   * ones are dropped. {@link WatchListener#onClosed} is the last call.
   */
  @Override
  void close();
}
