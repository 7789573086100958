package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Decides when a request for several names gives up its place. One object serves all places of a
 * request, one after the other.
 *
 * <p>A request keeps its place for as long as its holders keep changing. Only a stall can be a
 * deadlock. If a stall has looked like nested code, the requests of this process expect more of it
 * for a minute, and give way to any single lock sooner, as follows.
 *
 * <p>The keys do not show whether a waiter is nested inside a holder, or is only another thread of
 * the same process. The first needs the request to give way, and the second would starve a request
 * that always does. So the request alternates: it keeps a place for some time, and then gives way
 * promptly for twice as long. These times double, so it keeps a place long enough in the end,
 * however long the holds are. Nested code stands still while a place is kept.
 *
 * <p>A waiter that seemed nested and outlasts the holder was not nested inside it. A request that
 * sees this keeps its place at once. Other waiters prove nothing, since they also pass by between
 * nested ones.
 */
final class Patience {
  private static final long KEEP_NANOS_FIRST = Duration.ofMillis(20).toNanos();

  /** Any waiter may be in a cycle through other locks, if the holders stay for so long. */
  private static final long STALL_NANOS = Duration.ofMillis(500).toNanos();

  /** Requests for several names form a cycle only if they are nested, which is rare. */
  private static final int JOINT_FACTOR = 10;

  private static final long SUSPICION_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier nanos;
  private final Suspicion suspicion;
  private final long startNanos;
  private List<KeyValue> passedWaiters = List.of();
  private List<KeyValue> theirHolders = List.of();
  private long keepNanos;
  private long promptUntilNanos;
  private long stallNanos = STALL_NANOS;

  /** When a request of this process has last stalled before a waiter that seemed nested. */
  private static final class Suspicion {
    volatile OptionalLong sinceNanos = OptionalLong.empty();
  }

  @SuppressWarnings("deprecation") // Attachments are meant for the recipes.
  Patience(Session session) {
    this.nanos = Environment.of(session.client())::nanos;
    this.suspicion = session.attachment(Suspicion.class, Suspicion::new);
    this.startNanos = nanos.getAsLong();
    this.promptUntilNanos = startNanos;
  }

  /** Whether a recent stall suggests that the application nests its locks. */
  boolean expectsNesting() {
    OptionalLong since = suspicion.sinceNanos;
    return since.isPresent() && nanos.getAsLong() - since.getAsLong() < SUSPICION_NANOS;
  }

  /** Reports that the request gives way because its holders have not changed. */
  void onStall(boolean seemsNested) {
    stallNanos *= 2;
    if (seemsNested) {
      suspicion.sinceNanos = OptionalLong.of(nanos.getAsLong());
    }
  }

  /**
   * Returns how much longer the request blocks a single lock, while it expects nesting.
   *
   * @param sinceNanos when the request was queued, if the waiter seems nested. Otherwise when the
   *     holders last changed, so that the request keeps its place in a long queue that moves
   */
  long nanosLeftForHolder(long sinceNanos) {
    return isPrompt() ? 0 : sinceNanos + keepNanos - nanos.getAsLong();
  }

  /**
   * Returns how much longer the request blocks any other waiter, unless a holder leaves.
   *
   * @param areAllJoint whether the holders and the waiters are all requests for several names
   */
  long nanosLeftForOthers(long stalledAtNanos, boolean areAllJoint) {
    long stall = areAllJoint ? JOINT_FACTOR * stallNanos : stallNanos;
    return stalledAtNanos + Math.max(stall, keepNanos) - nanos.getAsLong();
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
