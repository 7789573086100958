package io.cornerstone.server.watch;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.MvccStore;

/**
 * Limits the size and the number of the events of one revision that are collected for a watcher. It
 * gets a larger revision in fragments, or is cancelled if it has not asked for those.
 */
public record EventLimit(MemoryBudget memory, long bytesMin) {
  private static final String USE = "the events of a watcher";

  /** The limit always admits the largest write together with its previous value. */
  static EventLimit of(MemoryBudget memory, int responseBytesMax) {
    return new EventLimit(memory, 2L * responseBytesMax);
  }

  long bytesMax() {
    return Math.max(memory.responseBytes() / 4, bytesMin);
  }

  /** Small events need many times their size. One with a previous version counts twice. */
  long eventsMax() {
    return memory.workBytes() / 2 / MvccStore.EVENT_BYTES;
  }

  /** Returns whether a watcher was cancelled for this limit. The header then has the revision. */
  public static boolean isReason(String cancelReason) {
    return cancelReason.endsWith(USE);
  }

  /** The reason for a limit other than that of a member. */
  public static String reason(long revision, String limit) {
    return "etcdserver: revision %s exceeds %s for %s".formatted(revision, limit, USE);
  }

  String reason(long revision) {
    return "etcdserver: revision %s exceeds %s events or %s"
        .formatted(revision, eventsMax(), memory.describe(bytesMax(), USE));
  }
}
