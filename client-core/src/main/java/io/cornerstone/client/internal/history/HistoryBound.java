package io.cornerstone.client.internal.history;

/** A watcher that belongs to one history. Thread-safe. */
public interface HistoryBound {
  /** Whether that history has ended. True before the listener of the watcher is notified. */
  boolean isHistoryOver();
}
