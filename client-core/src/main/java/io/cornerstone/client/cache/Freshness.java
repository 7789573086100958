package io.cornerstone.client.cache;

/** How current the result of a cache read must be. */
public sealed interface Freshness {
  /** The local content. */
  record Local() implements Freshness {}

  /**
   * At least the state at a revision.
   *
   * @param revision the revision
   */
  record AtLeast(long revision) implements Freshness {}

  /** The state of a linearizable read. */
  record Linearizable() implements Freshness {}

  /** Returns the local content. Sends no request. */
  static Freshness local() {
    return new Local();
  }

  /**
   * Returns at least the state at a revision. Sends a request only if the local content is older.
   * If the revision does not exist yet, the read waits for it until its timeout. It can then time
   * out even though the revision is written meanwhile, if that write is outside the range of the
   * cache. A revision does not identify a history: local content that has reached it is returned
   * without a check that the cluster still has it.
   */
  static Freshness atLeast(long revision) {
    return new AtLeast(revision);
  }

  /**
   * Includes all writes that were acknowledged before the read began. Sends one small request.
   *
   * <p>While the watch of the cache is disconnected, the cluster may be restored or lose its data,
   * and then use the same revisions for other writes. The cache therefore reads its whole range
   * after a reconnection, and compares it with its content. If they differ, it lists again and
   * reports the difference. These reads wait for that comparison, and cause one of their own while
   * the watch is disconnected.
   *
   * <p>Until the client notices that the connection of the watch is lost, a read compares only
   * revisions and the number of keys. It may then miss another history.
   */
  static Freshness linearizable() {
    return new Linearizable();
  }
}
