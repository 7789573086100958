package io.cornerstone.recipes.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.lease.LeaseId;
import java.util.ArrayDeque;
import java.util.Deque;

/** The key suffixes of one session: its lease id and a number. Thread-safe. */
final class Suffixes {
  private final LeaseId lease;
  private final long first; // 0 unless the session was resumed.

  @GuardedBy("this")
  private final Deque<String> free = new ArrayDeque<>();

  @GuardedBy("this")
  private long next;

  Suffixes(LeaseId lease, long first) {
    this.lease = lease;
    this.first = first;
    this.next = first;
  }

  /** Reuses the suffix that was returned last: deleted keys slow down reads until a compaction. */
  synchronized String take() {
    return free.isEmpty() ? lease.hex() + "-" + next++ : free.pop();
  }

  /** Call it once no pending request can still change the key. */
  synchronized void giveBack(String suffix) {
    free.push(suffix);
  }

  /** Whether the previous process of a resumed session has made a suffix. */
  boolean isInherited(String suffix) {
    int dash = suffix.lastIndexOf('-');
    return first > 0 && (dash <= 0 || Long.parseLong(suffix.substring(dash + 1)) < first);
  }
}
