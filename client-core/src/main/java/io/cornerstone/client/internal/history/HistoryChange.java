package io.cornerstone.client.internal.history;

import io.cornerstone.client.watch.WatchEnd;
import java.util.Optional;

/**
 * The detection of another history.
 *
 * @param evidence what has shown it
 * @param revision a revision of the new history
 * @param isRaised whether the cluster has its old id and a higher revision
 */
public record HistoryChange(String evidence, long revision, boolean isRaised) {
  /** The reason for users. {@link WatchEnd.Refused#isHistoryChange} knows its beginning. */
  public String reason() {
    return "the cluster has another history: " + evidence;
  }

  /**
   * The end of a watcher. After a restore with a raised revision, the server itself ends watchers
   * as compacted, and programs rely on that.
   */
  public WatchEnd end(long nextRevision) {
    return isRaised
        ? new WatchEnd.Compacted(nextRevision, revision)
        : new WatchEnd.Refused(reason(), Optional.empty());
  }
}
