package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.kv.KeyValue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides when a request for several names gives up its place. One object serves all places of a
 * request, one after the other.
 *
 * <p>The keys do not show whether a waiter is nested inside a holder, or is only another thread of
 * the same process. The first needs the request to give way, and the second would starve a request
 * that always does. So the request alternates: it keeps a place for some time, and then gives way
 * promptly for twice as long. These times double, so it keeps a place long enough in the end,
 * however long the holds are. Nested code stands still while a place is kept.
 *
 * <p>A waiter that outlasts the holder was not nested inside it. A request that sees this keeps its
 * place at once.
 */
final class Patience {
  private static final long KEEP_NANOS_FIRST = Duration.ofMillis(20).toNanos();

  /** Any waiter may be in a cycle through other locks, if the holders stay for so long. */
  private static final long STALL_NANOS = Duration.ofMillis(500).toNanos();

  private final LongSupplier nanos;
  private final long startNanos;
  private List<KeyValue> passedWaiters = List.of();
  private List<KeyValue> theirHolders = List.of();
  private long keepNanos;
  private long promptUntilNanos;

  Patience(LongSupplier nanos) {
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
    this.promptUntilNanos = startNanos;
  }

  /** Returns how much longer the request blocks a waiter that has the session of a holder. */
  long nanosLeftForHolder(long queuedAtNanos) {
    return isPrompt() ? 0 : queuedAtNanos + keepNanos - nanos.getAsLong();
  }

  /** Returns how much longer the request blocks any other waiter, unless a holder leaves. */
  long nanosLeftForOthers(long stalledAtNanos) {
    return stalledAtNanos + Math.max(STALL_NANOS, keepNanos) - nanos.getAsLong();
  }

  void onNewHolders(List<KeyValue> holders) {
    if (Collections.disjoint(holders, theirHolders)
        && !Collections.disjoint(holders, passedWaiters)) {
      promptUntilNanos = nanos.getAsLong();
      keepNanos = Math.max(keepNanos, 2 * (nanos.getAsLong() - startNanos));
    }
  }

  void onGivenWay(List<KeyValue> waiters, List<KeyValue> holders) {
    passedWaiters = waiters;
    theirHolders = holders;
    if (!isPrompt()) {
      promptUntilNanos = nanos.getAsLong() + 2 * keepNanos;
      keepNanos = Math.max(KEEP_NANOS_FIRST, 2 * keepNanos);
    }
  }

  private boolean isPrompt() {
    return promptUntilNanos - nanos.getAsLong() > 0;
  }
}
