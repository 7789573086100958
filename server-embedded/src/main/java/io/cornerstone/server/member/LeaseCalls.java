package io.cornerstone.server.member;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseCheckpoint;
import io.cornerstone.protocol.wire.LeaseCheckpointRequest;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.consensus.Proposer;
import io.cornerstone.server.consensus.RaftLoop;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.PendingRenewals;
import io.cornerstone.server.request.OpenCalls;
import io.cornerstone.server.request.PendingRead;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Renews leases and reads their remaining TTL. Only the leader keeps the clocks of leases, so it
 * answers these calls for all members. Any thread.
 */
final class LeaseCalls {
  private final LeaderCalls leader;
  private final RaftLoop raft;
  private final ApplyLoop apply;
  private final Proposer proposer;
  private final PeerNetwork peers;
  private final OpenCalls calls;
  private final Meter meter;
  private final Clock clock;
  private final Clock lifetimes;

  /**
   * Start of the running {@link #renewDuring}, by lease ID. A renewal checks whether the lease was
   * alive at that time.
   */
  private final Map<Long, PendingRenewals.Arrival> backdated = new ConcurrentHashMap<>();

  LeaseCalls(
      LeaderCalls leader,
      RaftLoop raft,
      ApplyLoop apply,
      Proposer proposer,
      PeerNetwork peers,
      OpenCalls calls,
      MemberSeams seams) {
    this.leader = leader;
    this.raft = raft;
    this.apply = apply;
    this.proposer = proposer;
    this.peers = peers;
    this.calls = calls;
    this.meter = seams.meter();
    this.clock = seams.clock();
    this.lifetimes = seams.lifetimes();
  }

  /** Renews a lease at the leader. Returns its TTL in seconds, or 0 if it does not exist. */
  CompletableFuture<Long> renew(long leaseId) {
    return leader.call(
        () -> renewHere(leaseId), (other, left) -> peers.renewLease(other, leaseId, left));
  }

  /** Asks the leader for the remaining TTL. */
  CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys) {
    return leader.call(
        () -> timeToLiveHere(leaseId, keys),
        (other, left) -> peers.timeToLive(other, leaseId, keys, left));
  }

  /** Renews as the leader, after a read index round. Fails with NOT_LEADER on other members. */
  CompletableFuture<Long> renewHere(long leaseId) {
    final PendingRenewals renewals = apply.renewals();
    final PendingRenewals.Arrival arrival = renewals.add();
    return renewHere(
        leaseId, backdated.getOrDefault(leaseId, arrival), () -> renewals.remove(arrival));
  }

  /** See {@link RunningMember#renewDuring}. */
  CompletableFuture<Void> renewDuring(Runnable advance, Collection<Long> leaseIds) {
    final PendingRenewals renewals = apply.renewals();
    final PendingRenewals.Arrival before = renewals.add();
    leaseIds.forEach(leaseId -> backdated.put(leaseId, before));
    final Runnable end =
        () -> {
          leaseIds.forEach(leaseId -> backdated.remove(leaseId, before));
          renewals.remove(before);
        };
    try {
      advance.run();
    } catch (RuntimeException | Error e) {
      end.run();
      throw e;
    }
    return CompletableFuture.allOf(
            leaseIds.stream()
                .map(leaseId -> renewHere(leaseId, before, () -> {}))
                .toArray(CompletableFuture<?>[]::new))
        .whenComplete((done, failure) -> end.run());
  }

  /**
   * @param onDone called when the renewal is applied or refused
   */
  private CompletableFuture<Long> renewHere(
      long leaseId, PendingRenewals.Arrival arrival, Runnable onDone) {
    final CompletableFuture<Long> result = calls.beginStep();
    brieflyAsLeader(() -> primary().renew(leaseId, arrival.nanos(), lifetimes.monotonicNanos()))
        .whenComplete((renewal, failure) -> {
          onDone.run();
          if (failure != null) {
            result.completeExceptionally(failure);
          } else if (renewal.holds()) {
            meter.leaseRenewed();
            result.complete(renewal.ttlSeconds());
          } else {
            resetCheckpoint(renewal, result);
          }
        });
    return result;
  }

  /**
   * Renews a lease with a checkpoint in the log. The next leader starts from the checkpoint, so its
   * reset must be applied before the renewal is confirmed.
   */
  private void resetCheckpoint(Lessor.Renewal renewal, CompletableFuture<Long> result) {
    final LeaseCheckpointRequest request =
        LeaseCheckpointRequest.newBuilder()
            .addCheckpoints(LeaseCheckpoint.newBuilder().setID(renewal.leaseId()))
            .build();
    proposer
        .proposeAnyway(CommandKind.LEASE_CHECKPOINT, request.toByteString(), Identity.SERVER)
        .whenComplete((outcome, failure) -> {
          if (failure == null) {
            apply.execute(() -> resetApplied(renewal, result));
          } else {
            result.completeExceptionally(failure);
          }
        });
  }

  /** Apply thread. */
  private void resetApplied(Lessor.Renewal renewal, CompletableFuture<Long> result) {
    final Lessor lessor = apply.replica().lessor();
    if (lessor.resetApplied(renewal)) {
      meter.leaseRenewed();
      result.complete(lessor.exists(renewal.leaseId()) ? renewal.ttlSeconds() : 0L);
    } else {
      result.completeExceptionally(new RefusedException(EtcdError.NOT_LEADER));
    }
  }

  /** Answers as the leader, after a read index round. Fails with NOT_LEADER on other members. */
  CompletableFuture<LeaseTimeToLiveResponse> timeToLiveHere(long leaseId, boolean keys) {
    return asLeader(
        () -> response(primary().timeToLive(leaseId, keys, lifetimes.monotonicNanos())));
  }

  /**
   * Like {@link #asLeader}, for a computation that takes no time. The only voter needs no read
   * index round, so the caller runs it if the apply thread sleeps.
   */
  private <T> CompletableFuture<T> brieflyAsLeader(Supplier<T> computation) {
    final CompletableFuture<T> result = new CompletableFuture<>();
    if (raft.isAppliedStateCurrent(clock.monotonicNanos())) {
      apply.tryRun(
          () -> {
            if (apply.replica().lessor().isPrimary()) {
              result.complete(computation.get());
            }
          },
          () -> false);
    }
    return result.isDone() ? result : asLeader(computation);
  }

  private <T> CompletableFuture<T> asLeader(Supplier<T> computation) {
    final CompletableFuture<T> result = calls.beginReadStep();
    final RaftStatus status = raft.status();
    if (status.leader() != status.memberId()) {
      result.completeExceptionally(new RefusedException(EtcdError.NOT_LEADER));
      return result;
    }
    raft.read(
        new PendingRead<>(PendingRead.Place.APPLY, computation, clock.monotonicNanos(), result));
    return result;
  }

  /** Apply thread. */
  private Lessor primary() {
    final Lessor lessor = apply.replica().lessor();
    if (!lessor.isPrimary()) {
      throw new RefusedException(EtcdError.NOT_LEADER);
    }
    return lessor;
  }

  private static LeaseTimeToLiveResponse response(Lessor.TimeToLive timeToLive) {
    return LeaseTimeToLiveResponse.newBuilder()
        .setID(timeToLive.leaseId())
        .setTTL(timeToLive.remainingSeconds())
        .setGrantedTTL(timeToLive.grantedTtl())
        .addAllKeys(timeToLive.keys())
        .build();
  }
}
