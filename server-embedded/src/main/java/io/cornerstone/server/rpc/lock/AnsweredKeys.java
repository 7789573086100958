package io.cornerstone.server.rpc.lock;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers recent keys whose creating call has succeeded at this member, and so will never delete
 * them. A key is known by its create revision. Later keys displace earlier ones. Thread-safe.
 */
final class AnsweredKeys {
  private static final int SLOTS = 1024;

  private final AtomicLongArray revisions = new AtomicLongArray(SLOTS);

  void add(long createRevision) {
    revisions.set(slot(createRevision), createRevision);
  }

  boolean contains(long createRevision) {
    return revisions.get(slot(createRevision)) == createRevision;
  }

  private static int slot(long revision) {
    return (int) (revision % SLOTS);
  }
}
