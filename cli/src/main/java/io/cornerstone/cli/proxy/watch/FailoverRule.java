package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.Status;

/**
 * Decides how a watcher goes on when its feed has ended. {@link SharedWatches} acts on the
 * decision.
 *
 * <p>A feed is <i>exact</i> for a watcher if it asks the member for no more than that watcher
 * needs. Only such a feed proves that a revision is too large for the watcher itself.
 *
 * <pre>
 *   the feed ends by       and the watcher                  decision
 *   a compaction           needs a compacted revision       Cancel
 *                          does not                         Move
 *   a too large revision   starts after it                  Move to an exact feed
 *                          is behind, or had a wider feed   Move to an exact feed
 *                          allows fragments                 Relay
 *                          does not                         Cancel
 *   a lost link            see {@link Loss}
 * </pre>
 */
final class FailoverRule {
  private static final int CREATE_ATTEMPTS_MAX = 10;

  /** What a new feed of a watcher must offer. {@link Watcher} describes the fields. */
  record Needs(long next, long floor, boolean needsOwnLink, boolean needsExactFeed) {}

  /**
   * A watcher whose feed has ended.
   *
   * @param start the requested start revision; 0 for none
   */
  record Orphan(Needs needs, long start, boolean hadExactFeed, boolean takesFragments) {
    long firstWanted() {
      return Math.max(needs.next(), start);
    }
  }

  sealed interface Next {}

  /** The watcher gets another feed at the next tick. */
  record Move(Needs needs) implements Next {}

  /** {@link LargeRevisions} sends this revision in fragments. */
  record Relay(long revision) implements Next {}

  /** The watcher ends with this response. */
  record Cancel(WatchResponse response) implements Next {}

  /** The client's stream ends, with all its watchers. */
  record EndStream(Status status) implements Next {}

  /** What the loss of a link means for one of its feeds. */
  enum Loss {
    /** The watchers move. */
    ORDINARY,
    /** The clients require a leader, and no member that has one is at hand. Their streams end. */
    NO_LEADER,
    /**
     * An oversized message would end every new link too. The watchers move to separate links, which
     * reveal its feed.
     */
    MAYBE_OVERSIZED,
    /**
     * The message was of this feed. Watchers for which it was not exact move to one that is. The
     * others get a relay if they allow fragments, and else their streams end.
     */
    OVERSIZED;

    /**
     * @param hasBetterMember whether the proxy is about to leave the link's member
     * @param isExclusive whether the link was opened for this feed alone
     * @param isCreated whether the member has confirmed the feed
     */
    static Loss of(Status status, boolean hasBetterMember, boolean isExclusive, boolean isCreated) {
      if (Wire.isOversized(status)) {
        return isExclusive ? OVERSIZED : MAYBE_OVERSIZED;
      }
      if (Wire.is(status, EtcdError.NO_LEADER) && !hasBetterMember) {
        return NO_LEADER;
      }
      // After its first response, a Java server only resets the stream of an oversized request.
      return status.getCode() == Status.Code.CANCELLED && !isCreated ? MAYBE_OVERSIZED : ORDINARY;
    }

    boolean needsOwnLink() {
      return this == MAYBE_OVERSIZED || this == OVERSIZED;
    }

    /**
     * Whether a create request that has waited for the feed is sent again. If not, its stream ends.
     */
    boolean allowsRetry(int attempts) {
      return (this == ORDINARY || this == MAYBE_OVERSIZED) && attempts < CREATE_ATTEMPTS_MAX;
    }
  }

  private FailoverRule() {}

  static Next afterLoss(Orphan watcher, Loss loss, Status status) {
    Needs needs = watcher.needs();
    if (loss == Loss.NO_LEADER) {
      return new EndStream(status);
    }
    if (loss == Loss.OVERSIZED && watcher.hadExactFeed()) {
      return watcher.takesFragments() ? new Relay(needs.next()) : new EndStream(status);
    }
    boolean needsExactFeed = needs.needsExactFeed() || loss == Loss.OVERSIZED;
    return new Move(new Needs(needs.next(), needs.floor(), loss.needsOwnLink(), needsExactFeed));
  }

  static Next afterCompaction(Orphan watcher, WatchResponse response) {
    Needs needs = watcher.needs();
    long revision = response.getCompactRevision();
    if (watcher.firstWanted() < revision) {
      return new Cancel(response);
    }
    long next = Math.max(needs.next(), revision);
    return new Move(new Needs(next, revision, needs.needsOwnLink(), needs.needsExactFeed()));
  }

  /**
   * @param response the member's refusal, whose header has the revision that is too large
   * @param feedNext the first revision that the feed has not received
   */
  static Next afterLargeRevision(Orphan watcher, WatchResponse response, long feedNext) {
    Needs needs = watcher.needs();
    long revision = response.getHeader().getRevision();
    if (watcher.firstWanted() > revision) {
      long next = Math.max(needs.next(), revision + 1);
      long floor = Math.max(needs.floor(), revision + 1);
      return new Move(new Needs(next, floor, needs.needsOwnLink(), true));
    }
    boolean isBehind = needs.next() < feedNext;
    if (isBehind || !watcher.hadExactFeed()) {
      return new Move(new Needs(needs.next(), needs.floor(), needs.needsOwnLink(), true));
    }
    return watcher.takesFragments() ? new Relay(revision) : new Cancel(response);
  }
}
