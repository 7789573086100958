package io.cornerstone.client.view;

/** The highest revision that a {@link RevisionGuard} has seen. Thread-safe. */
final class SeenRevision {
  private long highest; // Including those from other sources.
  private long received; // In responses: the cluster has certainly reached it.

  synchronized long highest() {
    return highest;
  }

  synchronized long received() {
    return received;
  }

  /** Adds a revision from another source. */
  synchronized void add(long revision) {
    highest = Math.max(highest, revision);
  }

  /** Adds the revision of any response. */
  synchronized void addReceived(long revision) {
    received = Math.max(received, revision);
    add(revision);
  }

  /**
   * Adds the revision of a linearizable response. If it is lower than one that was received before
   * the request, the cluster was restored, and the higher ones are dropped.
   *
   * @param floor the result of {@link #received} before the request was sent
   */
  synchronized void addCurrent(long revision, long floor) {
    boolean isDropped = received < floor; // By a concurrent request.
    if (revision > 0 && revision < floor && !isDropped) {
      highest = 0;
      received = 0;
    }
    addReceived(revision);
  }
}
