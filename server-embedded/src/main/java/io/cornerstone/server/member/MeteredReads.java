package io.cornerstone.server.member;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.replica.AppliedMeter;
import io.cornerstone.server.replica.Replica;

/** Runs ranges and read-only transactions on the store, and reports them to the metrics. */
final class MeteredReads {
  private final Replica replica;
  private final Meter meter;
  private final AppliedMeter appliedMeter;
  private final Clock clock;

  MeteredReads(Replica replica, Meter meter, Clock clock) {
    this.replica = replica;
    this.meter = meter;
    this.appliedMeter = new AppliedMeter(meter);
    this.clock = clock;
  }

  RangeResult range(RangeRequest request, boolean countsAll, Identity caller, ReadAllowance limit) {
    final long before = clock.monotonicNanos();
    try {
      final RangeResult result = replica.applier().range(request, countsAll, caller, limit);
      meter.store().ranged(true, clock.monotonicNanos() - before);
      return result;
    } catch (RefusedException | ReadAllowance.ExceededException e) {
      meter.store().ranged(false, clock.monotonicNanos() - before);
      throw e;
    }
  }

  Outcome txn(TxnRequest request, Identity caller, ReadAllowance limit) {
    final Outcome outcome = replica.applier().readTxn(request, caller, limit);
    final EtcdError error = outcome.error();
    if (error != null) {
      throw new RefusedException(error);
    }
    appliedMeter.ran(outcome);
    return outcome;
  }
}
