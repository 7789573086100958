package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The replicas of an application contend for one lock, whether they are ready or not. The oracles:
 * never two holders, and never a smaller token.
 */
final class LockTraffic {
  private static final long TTL_SECONDS = 3;

  /** The TTL on the fastest clock of a member. */
  private static final long HELD_NANOS_MAX = TTL_SECONDS * 980 * SimEvents.MILLI;

  private final Site site;
  private final Fleet fleet;
  private BooleanSupplier isHeld = () -> false;
  private long token;
  private int holds;

  LockTraffic(Fleet fleet) {
    this.site = fleet.site();
    this.fleet = fleet;
    site.events().after(0, this::contend);
  }

  int holds() {
    return holds;
  }

  private void contend() {
    site.events().after(site.random().nextLong(SimEvents.SECOND), this::contend);
    if (fleet.machines().isEmpty()) {
      return;
    }
    final SimInstance replica = site.shuffled(fleet.machines()).get(0);
    final List<RunningMember> targets = replica.clientTargets();
    final BooleanSupplier runs = replica.process();
    if (targets.isEmpty() || !runs.getAsBoolean()) {
      return;
    }
    final RunningMember member = site.shuffled(targets).get(0);
    final long lease = site.random().nextLong(1, Long.MAX_VALUE);
    final long until = site.events().now() + site.random().nextLong(HELD_NANOS_MAX);
    final LeaseGrantRequest grant =
        LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_SECONDS).build();
    var _ =
        member
            .propose(CommandKind.LEASE_GRANT, grant, Identity.SERVER)
            .thenCompose(
                granted -> member.propose(CommandKind.TXN, acquire(lease), Identity.SERVER))
            .thenAccept(outcome -> answered(outcome, member, lease, runs, until));
  }

  private static TxnRequest acquire(long lease) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(KvClient.bytes("lock"))
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(0))
        .addSuccess(
            RequestOp.newBuilder()
                .setRequestPut(
                    PutRequest.newBuilder().setKey(KvClient.bytes("lock")).setLease(lease)))
        .build();
  }

  private void answered(
      Outcome outcome, RunningMember member, long lease, BooleanSupplier runs, long until) {
    final BooleanSupplier believes = () -> runs.getAsBoolean() && site.events().now() < until;
    if (outcome.response() instanceof TxnResponse txn
        && txn.getSucceeded()
        && believes.getAsBoolean()) {
      site.check(!isHeld.getAsBoolean(), "the lock has two holders");
      site.check(
          outcome.revision() > token, "token " + outcome.revision() + " follows token " + token);
      isHeld = believes;
      token = outcome.revision();
      holds++;
      site.events().at(until, () -> release(member, lease));
    }
  }

  private static void release(RunningMember member, long lease) {
    final LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setID(lease).build();
    var _ = member.propose(CommandKind.LEASE_REVOKE, revoke, Identity.SERVER);
  }
}
