package io.cornerstone.recipes.limiter.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.layout.LimiterState;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Bids for spans of time in the key of a rate limiter, and remembers what the responses show. Only
 * the steps of its {@link Limiter} use it.
 *
 * <p>A bid succeeds if the key has spent at most the start of the span. So it needs no read, and a
 * process that keeps losing to faster ones can win by leaving a gap for them. It gets what they
 * have not used of that gap.
 */
final class Reservations {
  private static final Duration FRESH = Duration.ofSeconds(1);

  /**
   * A process leaves a gap only after it has lost for this long, because it may then get more
   * permits than its callers need.
   */
  private static final Duration LOSING_MAX = Duration.ofSeconds(1);

  private static final int LOSSES_MAX = 3;

  private final Client client;
  private final Bytes key;
  private final SharedClock clock;

  private Rate rate;
  private @Nullable Seen seen; // Null if the key is missing or unknown.
  private long lastTripNanos;
  private long leadNanos;
  private int losses;
  private Deadline patience;
  private long gapNanos;

  private record Seen(LimiterState state, Deadline fresh) {}

  /** A request for the span from a time until {@code state.spentNanos()}. */
  record Bid(Txn txn, long fromNanos, LimiterState state) {}

  Reservations(Client client, String name, Rate rate, SharedClock clock) {
    this.client = client;
    this.key = LimiterState.key(name);
    this.rate = rate;
    this.clock = clock;
    this.patience = Deadline.after(LOSING_MAX, client);
  }

  void setRate(Rate next) {
    rate = next;
  }

  /**
   * Returns how long a request is expected to take. That is the shorter time of the last two
   * requests, so that one outage does not count.
   */
  long leadNanos() {
    return leadNanos;
  }

  /** The start of the earliest span that may be free, and still usable when a response arrives. */
  long firstFree(long now) {
    long oldest = now + leadNanos - rate.burstNanos();
    return seen == null ? oldest : Math.max(oldest, seen.state().spentNanos());
  }

  /**
   * Forgets the value of the key if it is older than a second, and returns whether it did. The next
   * bid then reads the key again.
   */
  boolean forgetIfOld() {
    boolean isOld = seen != null && seen.fresh().leftNanos() == 0;
    if (isOld) {
      seen = null;
    }
    return isOld;
  }

  Bid bid(long now, long lengthNanos) {
    if (seen == null || seen.fresh().leftNanos() == 0) { // The losses are not consecutive.
      losses = 0;
      gapNanos = 0;
    }
    long from = firstFree(now);
    LimiterState next = new LimiterState(from + gapNanos + lengthNanos, now, rate);
    Compare isFree =
        seen == null
            ? Compare.missing(key)
            : Compare.value(key, Relation.LESS, LimiterState.above(from + gapNanos));
    return new Bid(
        client
            .txn()
            .when(isFree)
            .then(Op.get(key), Op.put(key, next.encode()))
            .otherwise(Op.get(key)),
        from,
        next);
  }

  /**
   * Learns from the response to a bid, and returns the start of the span that it has won.
   *
   * @throws IllegalStateException if the key has a value that is not that of a rate limiter
   */
  OptionalLong startIfWon(Bid bid, TxnResult result) {
    long tripNanos = clock.now() - bid.state().writtenNanos();
    leadNanos = Math.min(tripNanos, lastTripNanos);
    lastTripNanos = tripNanos;
    if (result.succeeded()) {
      long spent = result.get(0).first().map(kv -> see(kv.value()).state().spentNanos()).orElse(0L);
      seen = see(bid.state().encode());
      losses = 0;
      gapNanos = 0;
      return OptionalLong.of(Math.max(bid.fromNanos(), spent));
    }
    seen = result.get(0).first().map(kv -> see(kv.value())).orElse(null);
    if (losses++ == 0) {
      patience = Deadline.after(LOSING_MAX, client);
    }
    boolean isStarving = losses > LOSSES_MAX && patience.leftNanos() == 0;
    gapNanos = isStarving ? 2 * leadNanos : 0; // Others spend one second per second on average.
    return OptionalLong.empty();
  }

  private Seen see(Bytes value) {
    LimiterState state =
        LimiterState.decode(value)
            .orElseThrow(() ->
                new IllegalStateException(
                    Printable.of(
                        "the key %s is not that of a rate limiter of this version; delete it, or use another name"
                            .formatted(key))));
    clock.adopt(state.writtenNanos());
    return new Seen(state, Deadline.after(FRESH, client));
  }
}
