package io.cornerstone.server.replica;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.LeaseCheckpoint;
import io.cornerstone.protocol.wire.LeaseCheckpointRequest;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.request.RequestIds;
import java.time.Duration;
import java.util.List;

/**
 * Expires leases on the leader: proposes to revoke expired leases, and writes the remaining TTL of
 * long ones to the log for the next leader. It starts when the first entry of the leader's own term
 * is applied, since the leases then include every earlier grant. Apply thread only.
 */
public final class LeaseExpirer {
  private static final Duration SCAN_INTERVAL = Duration.ofMillis(500);
  private static final int EXPIRED_PER_SCAN_MAX = 500;
  private static final int CHECKPOINTS_PER_SCAN_MAX = 1000;
  private static final long RETRY_NANOS = Duration.ofSeconds(7).toNanos();

  /**
   * Proposes commands in one term. A command of an earlier term must be dropped: the next leader
   * may have renewed the lease.
   */
  public interface Proposer {
    void propose(ByteString command);
  }

  private final SerialExecutor executor;
  private final Replica replica;
  private final PendingRenewals renewals;
  private final long graceNanos;
  private final RequestIds ids;
  private final Meter meter;
  private final Clock clock;
  private long leadingTerm; // 0 while this member does not lead.
  private Proposer proposer = command -> {};
  private boolean scanIsScheduled;

  /**
   * @param grace added to every lease when this member becomes the leader: one election timeout, in
   *     which clients could not renew
   */
  LeaseExpirer(
      ReplicaSeams seams,
      Replica replica,
      PendingRenewals renewals,
      Duration grace,
      RequestIds ids) {
    this.executor = seams.apply();
    this.replica = replica;
    this.renewals = renewals;
    this.graceNanos = grace.toNanos();
    this.ids = ids;
    this.meter = seams.meter();
    this.clock = seams.lifetimes();
  }

  /**
   * This member became the leader, or lost the leadership.
   *
   * @param term the term in which it leads; 0 if it does not
   * @param termProposer proposes in that term
   */
  void leads(long term, Proposer termProposer) {
    leadingTerm = term;
    proposer = termProposer;
    if (replica.lessor().isPrimary()) {
      replica.lessor().demote();
    }
  }

  /** An entry of this term was applied. */
  void applied(long term) {
    if (term == leadingTerm && !replica.lessor().isPrimary()) {
      replica.lessor().promote(clock.monotonicNanos(), graceNanos);
      scheduleScan();
    }
  }

  private void scheduleScan() {
    if (!scanIsScheduled) {
      scanIsScheduled = true;
      executor.schedule(SCAN_INTERVAL, this::scan);
    }
  }

  private void scan() {
    scanIsScheduled = false;
    final Lessor lessor = replica.lessor();
    if (!lessor.isPrimary()) {
      return;
    }
    final long judged = renewals.judgedUntil();
    final long now = clock.monotonicNanos();
    for (long leaseId : lessor.expired(judged, now, EXPIRED_PER_SCAN_MAX, RETRY_NANOS)) {
      propose(CommandKind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(leaseId).build());
    }
    proposeCheckpoints(lessor);
    scheduleScan();
  }

  private void proposeCheckpoints(Lessor lessor) {
    final List<Lessor.Checkpoint> due =
        lessor.dueCheckpoints(clock.monotonicNanos(), CHECKPOINTS_PER_SCAN_MAX);
    if (!due.isEmpty()) {
      final LeaseCheckpointRequest.Builder request = LeaseCheckpointRequest.newBuilder();
      for (Lessor.Checkpoint one : due) {
        request.addCheckpoints(
            LeaseCheckpoint.newBuilder()
                .setID(one.leaseId())
                .setRemainingTTL(one.remainingSeconds()));
      }
      propose(CommandKind.LEASE_CHECKPOINT, request.build());
    }
  }

  private void propose(CommandKind kind, Message request) {
    proposer.propose(
        new Command(ids.next(), kind, Identity.SERVER, request.toByteString()).encode());
    meter.leaseExpired();
  }
}
