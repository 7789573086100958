package io.cornerstone.server.member;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.request.OpenCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Sends calls to the leader that only it can answer. The calls are idempotent, so a failed one is
 * repeated until it is answered, times out or is cancelled. Without a leader they wait for the next
 * one. They do not wait for the answer of a former leader, which may hang. Any thread.
 */
final class LeaderCalls {
  /** Pause between two attempts of waiting calls. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Calls another member, which is the leader. */
  interface RemoteCall<T> {
    CompletableFuture<T> ask(long leader, Duration timeLeft);
  }

  private record Call<T>(
      Supplier<CompletableFuture<T>> here,
      RemoteCall<T> there,
      long startNanos,
      CompletableFuture<T> result) {}

  private record Attempt(Call<?> call, long leader) {}

  private final Supplier<RaftStatus> status;
  private final OpenCalls calls;
  private final Duration requestTimeout;
  private final Clock clock;
  private final AtomicLong attemptCount = new AtomicLong();
  private final ConcurrentMap<Long, Attempt> unanswered = new ConcurrentSkipListMap<>();
  // Not the raft thread: there may be many calls, and an election needs that thread.
  private final SerialExecutor executor;

  // Below: only on the executor.
  private List<Call<?>> waiting = new ArrayList<>();
  private boolean isScheduled;

  /**
   * @param executor repeats waiting calls
   */
  LeaderCalls(
      Supplier<RaftStatus> status,
      SerialExecutor executor,
      OpenCalls calls,
      Duration requestTimeout,
      Clock clock) {
    this.status = status;
    this.executor = executor;
    this.calls = calls;
    this.requestTimeout = requestTimeout;
    this.clock = clock;
  }

  /**
   * @param here calls this member, if it is the leader
   * @return the result; cancelling it ends the repetition
   */
  <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> here, RemoteCall<T> there) {
    final CompletableFuture<T> result = calls.begin();
    attempt(new Call<>(here, there, clock.monotonicNanos(), result));
    return result;
  }

  /** The leader changed. */
  void leaderIs(RaftStatus now) {
    if (now.leader() != 0) {
      executor.execute(this::attemptAtNewLeader);
    }
  }

  private <T> void attempt(Call<T> call) {
    if (isOver(call)) {
      return;
    }
    final RaftStatus now = status.get();
    if (now.leader() == 0) {
      executor.execute(() -> await(call));
      return;
    }
    final CompletableFuture<T> answer =
        now.leader() == now.memberId()
            ? call.here().get()
            : call.there().ask(now.leader(), timeLeft(call));
    final long number = attemptCount.incrementAndGet();
    unanswered.put(number, new Attempt(call, now.leader()));
    answer.whenComplete((value, failure) -> {
      final boolean isLatest = unanswered.remove(number) != null;
      if (failure == null) {
        call.result().complete(value);
      } else if (isLatest) {
        executor.execute(() -> await(call));
      }
    });
    final RaftStatus after = status.get();
    if (after.leader() != now.leader()) {
      leaderIs(after); // The notice of that change may have missed this attempt.
    }
  }

  private void attemptAtNewLeader() {
    final long leader = status.get().leader();
    unanswered.forEach((number, attempt) -> {
      if (attempt.leader() != leader && unanswered.remove(number) != null) {
        waiting.add(attempt.call());
      }
    });
    attemptAll();
  }

  /** Whether the call is done or cancelled. Fails it first if its time is over. */
  private boolean isOver(Call<?> call) {
    final Duration left = timeLeft(call);
    if (left.isNegative() || left.isZero()) {
      call.result().completeExceptionally(new RefusedException(EtcdError.TIMEOUT));
    }
    return call.result().isDone(); // Also if the caller cancelled it, or the member has stopped.
  }

  private Duration timeLeft(Call<?> call) {
    final long usedNanos = clock.monotonicNanos() - call.startNanos();
    return requestTimeout.minusNanos(usedNanos);
  }

  private void await(Call<?> call) {
    waiting.add(call);
    if (!isScheduled) {
      isScheduled = true;
      executor.schedule(PAUSE, this::retry);
    }
  }

  /** Also repeats calls that began to wait while the leader changed. */
  private void retry() {
    isScheduled = false;
    if (status.get().leader() != 0) {
      attemptAll();
      return;
    }
    waiting.removeIf(this::isOver);
    if (!waiting.isEmpty()) {
      isScheduled = true;
      executor.schedule(PAUSE, this::retry);
    }
  }

  private void attemptAll() {
    final List<Call<?>> all = waiting;
    waiting = new ArrayList<>();
    all.forEach(this::attempt);
  }
}
