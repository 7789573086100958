package io.cornerstone.cli.console.web;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The ids of the latest changes. A browser sends a POST again if a reused connection breaks before
 * the answer. The copy would run a job twice, or conflict with the first and report that nothing
 * was written.
 */
final class RecentChanges {
  private static final int IDS_MAX = 1000;
  private static final int ID_CHARS_MAX = 64;

  private final SequencedSet<String> ids = new LinkedHashSet<>(); // The oldest first.

  /**
   * Throws a {@link Refusal} if a change with this id has arrived before.
   *
   * @param id empty for a change without one
   */
  synchronized void requireFirst(String id) {
    if (id.length() > ID_CHARS_MAX) {
      throw new Refusal(Refusal.BAD_REQUEST, "The id of the change is too long.");
    }
    if (!id.isEmpty() && !ids.add(id)) {
      throw new Refusal(Refusal.UNAVAILABLE, "The connection broke before the answer arrived.");
    }
    if (ids.size() > IDS_MAX) {
      ids.removeFirst();
    }
  }
}
