package io.cornerstone.server.consensus;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.replica.Replica;
import io.cornerstone.server.request.OpenCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Transfers the leadership from this member to another one. Any thread. */
public final class LeaderTransfer {
  private final RaftLoop raft;
  private final Replica replica;
  private final OpenCalls calls;
  private final RaftOptions options;
  private final Clock clock;

  public LeaderTransfer(
      RaftLoop raft, Replica replica, OpenCalls calls, RaftOptions options, Clock clock) {
    this.raft = raft;
    this.replica = replica;
    this.calls = calls;
    this.options = options;
    this.clock = clock;
  }

  /**
   * Transfers the leadership to another voter. Completes when that one leads; fails with NOT_LEADER
   * if this member does not lead, and with LEADER_TRANSFER_TIMEOUT if it takes too long.
   */
  public CompletableFuture<Void> to(long target) {
    final RaftStatus status = raft.status();
    if (status.leader() != status.memberId()) {
      return CompletableFuture.failedFuture(new RefusedException(EtcdError.NOT_LEADER));
    }
    if (!voters().contains(target)) {
      return CompletableFuture.failedFuture(new RefusedException(EtcdError.BAD_LEADER_TRANSFEREE));
    }
    final CompletableFuture<Void> result = calls.begin();
    await(List.of(target), clock.monotonicNanos(), result);
    return result;
  }

  /**
   * Transfers the leadership before an orderly stop, to the voter that has been connected longest.
   * If that one does not take it, as when it is stalled, the next one is asked. Completes at once
   * if this member does not lead, or if the others have no quorum without it.
   */
  public CompletableFuture<Void> toAnyone() {
    final RaftStatus status = raft.status();
    final List<Long> voters = voters();
    final long left =
        voters.stream()
            .filter(voter -> voter != status.memberId() && raft.connections().isConnected(voter))
            .count();
    if (status.leader() != status.memberId() || left <= voters.size() / 2) {
      return CompletableFuture.completedFuture(null); // No other member could be elected.
    }
    final List<Long> targets = byAgeOfConnection(voters);
    if (targets.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    final CompletableFuture<Void> result = calls.begin();
    await(targets, clock.monotonicNanos(), result);
    return result;
  }

  /** The other voters that are connected, the one with the oldest connection first. */
  private List<Long> byAgeOfConnection(List<Long> voters) {
    final List<Long> left = new ArrayList<>(voters);
    final List<Long> ordered = new ArrayList<>();
    for (Optional<Long> next = raft.connections().longestConnected(left);
        next.isPresent();
        next = raft.connections().longestConnected(left)) {
      ordered.add(next.get());
      left.remove(next.get());
    }
    return ordered;
  }

  private List<Long> voters() {
    return replica.members().stream()
        .filter(member -> !member.getIsLearner())
        .map(Member::getID)
        .toList();
  }

  /**
   * Repeats the request until the timeout, since the core gives up after an election timeout.
   *
   * @param targets take turns, each for one election timeout
   */
  private void await(List<Long> targets, long startNanos, CompletableFuture<Void> result) {
    final RaftStatus status = raft.status();
    final long usedNanos = clock.monotonicNanos() - startNanos;
    if (result.isDone()) {
      return; // Too many calls, or the member stopped.
    }
    if (targets.contains(status.leader())) {
      result.complete(null);
    } else if (usedNanos > options.requestTimeout().toNanos()) {
      result.completeExceptionally(new RefusedException(EtcdError.LEADER_TRANSFER_TIMEOUT));
    } else {
      if (status.leader() == status.memberId() && status.transferee() == 0) {
        // Rounded, because the core counts in ticks and may give up a little early.
        final long turn = Math.round((double) usedNanos / options.electionTimeout().toNanos());
        raft.transferLeadership(targets.get((int) (turn % targets.size())));
      }
      final Duration pause = options.heartbeatInterval().dividedBy(4);
      raft.schedule(pause, () -> await(targets, startNanos, result));
    }
  }
}
