package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.queue.Delivery;
import java.time.Instant;
import java.util.List;

/**
 * Makes the arguments of a job, a handler or work under a lock for a unit test, and records what
 * the work writes through them. Needs no cluster. Thread-safe.
 *
 * <pre>{@code
 * StandIn standIn = StandIn.create();
 * invoices.bill(standIn.jobRun(Instant.parse("2030-01-01T02:00:00Z")));
 * assertThat(standIn.writes()).containsExactly(Op.put("billed", "2030-01-01"));
 * }</pre>
 *
 * <p>All objects of one stand-in share one hold, so use a new stand-in for each call. It excludes
 * nothing and has no keys: {@link CoordinatedHold#write} takes puts and deletions, and throws
 * {@link UnsupportedOperationException} for reads and conditions. Like a cluster with default
 * limits, it refuses a transaction that is too large, or that puts a key and changes it again.
 */
public final class StandIn {
  private final StandInHold hold;
  private final int attempt;
  private volatile boolean isUsed;

  private StandIn(long fencingToken, int attempt) {
    this.hold = new StandInHold(fencingToken);
    this.attempt = attempt;
  }

  /** A stand-in for the first attempt, with the fencing token 1. */
  public static StandIn create() {
    return new StandIn(1, 1);
  }

  /** A new stand-in with this fencing token, which has recorded nothing. */
  public StandIn withFencingToken(long fencingToken) {
    return new StandIn(fencingToken, attempt);
  }

  /**
   * A new stand-in for a later attempt or delivery, which has recorded nothing.
   *
   * @param attempt 1 for the first
   */
  public StandIn withAttempt(int attempt) {
    if (attempt < 1) {
      throw new IllegalArgumentException("attempts count from 1, not " + attempt);
    }
    return new StandIn(hold.fencingToken(), attempt);
  }

  /** The hold of a lock or a leadership. */
  public CoordinatedHold hold() {
    return new CoordinatedHold(hold::write, handedOut(), true);
  }

  /** A run of a job for a due time. */
  public JobRun jobRun(Instant scheduledAt) {
    return new StandInJobRun(requireNonNull(scheduledAt, "scheduledAt"), attempt, ofRun(), hold);
  }

  /** A run of a timer. */
  public <T> TimerRun<T> timerRun(String key, T payload, Instant scheduledAt) {
    return new Timer<>(
        requireNonNull(key, "key"),
        requireNonNull(payload, "payload"),
        requireNonNull(scheduledAt, "scheduledAt"),
        attempt,
        ofRun());
  }

  /**
   * The hold of a partition. It has no checkpoint until the test or the work saves one, which
   * {@link PartitionHold#checkpoint} then returns.
   */
  public PartitionHold partitionHold() {
    return new PartitionHold(hold::write, handedOut(), conversion -> hold.checkpoint(), hold::save);
  }

  /** An item of a queue. Its hold ends when it is acknowledged or given back. */
  public <T> Delivery<T> delivery(T payload) {
    return new StandInDelivery<>(handedOut(), requireNonNull(payload, "payload"), attempt);
  }

  /**
   * Ends the hold as the loss of a session does. Its listeners are called, work in {@link
   * Hold#call} is interrupted, and later writes throw {@link HoldLostException}.
   */
  public void lose() {
    hold.lose();
  }

  /**
   * The operations of all calls of {@code write}, {@link JobRun#complete} and {@link Delivery#ack}
   * that have succeeded, in their order.
   *
   * @throws IllegalStateException if this stand-in has made no argument
   */
  public List<Op> writes() {
    return used().writes();
  }

  /**
   * Whether {@link JobRun#complete} or {@link Delivery#ack} has succeeded.
   *
   * @throws IllegalStateException if this stand-in has made no argument
   */
  public boolean isComplete() {
    return used().isComplete();
  }

  private StandInHold handedOut() {
    isUsed = true;
    return hold;
  }

  /** An empty record would let a test pass whatever its work has written. */
  private StandInHold used() {
    if (!isUsed) {
      throw new IllegalStateException(
          "this stand-in has made no argument; withAttempt and withFencingToken return a new stand-in, so ask that one");
    }
    return hold;
  }

  private CoordinatedHold ofRun() {
    return new CoordinatedHold(hold::write, handedOut(), false);
  }

  private record StandInJobRun(
      Instant scheduledAt, int attempt, CoordinatedHold hold, StandInHold recorder)
      implements JobRun {
    private static final int OWN_OPS = 2;

    @Override
    public boolean isManual() {
      return false;
    }

    @Override
    public void complete(Op... ops) {
      if (!recorder.complete(List.of(ops), OWN_OPS)) {
        throw new IllegalStateException("this run is complete already");
      }
    }
  }

  private record Timer<T>(
      String key, T payload, Instant scheduledAt, int attempt, CoordinatedHold hold)
      implements TimerRun<T> {}
}
