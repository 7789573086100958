package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.StatusResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a quiet member from one that is cut off, paused or hung, for the streams and calls that
 * wait on one connection. Such a member may still answer pings and progress requests from memory,
 * so only a linearizable {@link Probe} on the same connection counts.
 *
 * <p>A round begins after 5 s of silence. It ends with the first answer to a probe, or when data
 * arrives. If neither happens within the call timeout, one last probe decides. So a pause of the
 * client's own process does not count against the member.
 *
 * <p>Runs on the client loop.
 */
public final class ConnectionCheck {
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Outlasts an ordinary election. */
  private static final long PATIENCE_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

  /** A longer call timeout is meant for the wait for a lock, and not for a slow member. */
  private static final long PATIENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  /** The shortest deadline of a probe, and the shortest time between two probes. */
  private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A stream or a call that may get no message for a long time. */
  interface Waiter {
    /** Whether it has a user. A connection without one gets no probes. */
    default boolean isWaiting() {
      return true;
    }

    /** See {@link StreamKeeper.Handler#onMemberWorks}. */
    default void onMemberWorks(ConnectionCheck check, long revision) {}

    /** The probes have failed. A waiter that keeps its call is told again after the next round. */
    void onMemberFailed(Failure failure);
  }

  private final Transport transport;
  private final Connection connection;
  private final long patienceNanos;
  private final Set<Waiter> waiters = new LinkedHashSet<>();
  private Loop.Timer timer = Loop.Timer.NONE;

  ConnectionCheck(Transport transport, Connection connection) {
    this.transport = transport;
    this.connection = connection;
    long callNanos = transport.config().callTimeout().toNanos();
    this.patienceNanos = Math.max(PATIENCE_NANOS_MIN, Math.min(callNanos, PATIENCE_NANOS_MAX));
  }

  void add(Waiter waiter) {
    if (waiters.add(waiter) && waiters.size() == 1) {
      after(SILENCE_NANOS, this::beginRound);
    }
  }

  /** Returns whether no waiter is left. The check is then over. */
  boolean removeAndStopIfLast(Waiter waiter) {
    waiters.remove(waiter);
    if (waiters.isEmpty()) {
      timer.cancel();
    }
    return waiters.isEmpty();
  }

  /**
   * Asks the member behind this connection for its status.
   *
   * @param then gets either the answer or the failure, on the client loop
   */
  public void askStatus(BiConsumer<@Nullable StatusResponse, @Nullable Failure> then) {
    Probe.status(transport, connection, then::accept);
  }

  private void beginRound() {
    long silence = now() - connection.lastDataAt();
    if (waiters.stream().noneMatch(Waiter::isWaiting)) {
      after(SILENCE_NANOS, this::beginRound);
    } else if (silence < SILENCE_NANOS) {
      works(transport.history().current().revision(), SILENCE_NANOS - silence);
    } else {
      probe(now());
    }
  }

  private void probe(long roundStart) {
    long sentAt = now();
    long patienceLeft = roundStart + patienceNanos - sentAt;
    SentMark mark = new SentMark();
    Probe.read(
        transport,
        connection,
        Math.max(patienceLeft, PROBE_NANOS),
        mark,
        (answer, failure) -> {
          if (waiters.isEmpty() || transport.isClosed()) {
            return;
          }
          if (failure == null || !failure.mayRetry(false)) { // A refusal is an answer too.
            connection.succeeded();
            works(
                answer == null ? Long.MAX_VALUE : answer.getHeader().getRevision(), SILENCE_NANOS);
          } else if (connection.lastDataAt() - roundStart > 0) {
            beginRound();
          } else if (mark.isQueued()) { // The member was never asked.
            after(PROBE_NANOS, this::beginRound);
          } else if (patienceLeft > 0) {
            after(sentAt + PROBE_NANOS - now(), () -> probe(roundStart));
          } else {
            failed(failure, roundStart);
          }
        });
  }

  private void works(long revision, long nextRoundNanos) {
    after(nextRoundNanos, this::beginRound);
    List.copyOf(waiters).forEach(waiter -> waiter.onMemberWorks(this, revision));
  }

  private void failed(Failure last, long roundStart) {
    after(SILENCE_NANOS, this::beginRound);
    String why =
        "the member hangs, or does not reach a majority"
            + (last.error() == null ? "" : ": " + last.text());
    Failure failure = Failure.of(true, StatusCode.UNAVAILABLE, why);
    transport.pool().silent(connection, failure, now() - roundStart);
    transport.pool().failed(connection, failure, roundStart);
    List.copyOf(waiters).forEach(waiter -> waiter.onMemberFailed(failure));
  }

  private void after(long nanos, Runnable task) {
    timer.cancel(); // A task that is repeated for lack of heap may have set one already.
    timer = transport.seams().loop().scheduleRepeatable(Math.max(0, nanos), task);
  }

  private long now() {
    return transport.seams().clock().nanos();
  }
}
