package io.cornerstone.client.watch;

/**
 * Receives the events of one watcher, on the callback executor, one call at a time. Exceptions that
 * a method throws are logged; the watcher continues.
 */
public interface WatchListener {
  /** Called for each batch of events. */
  void onEvents(WatchBatch batch);

  /** Called when all events up to this revision have been delivered. */
  default void onProgress(long revision) {}

  /**
   * Called when the connection of the watcher was lost, and when it is replaced. No events arrive
   * in between; then the watcher continues at the next revision. Not called if the first connection
   * succeeds. A cluster that is down at the start is reported as false, and later as true.
   */
  default void onConnectionChange(boolean isConnected) {}

  /** Called when the watcher has ended. No call follows. */
  void onClosed(WatchEnd end);
}
