package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Member;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs one seed: a cluster under load, first while {@link MinorityHangs}, then with all kinds of
 * faults. Afterwards all faults end, and the cluster must make progress within a bounded time and
 * reach a consistent state.
 */
final class SimRun {
  private static final long PROGRESS_NANOS = 12 * SimWorld.SECOND;
  private static final long REST_NANOS = 30 * SimWorld.SECOND;

  /**
   * Statistics of a run.
   *
   * @param simulatedNanos simulated true time
   * @param fingerprint equal for equal runs
   */
  record Result(
      long simulatedNanos,
      long events,
      long writes,
      long reads,
      long watched,
      int leasesGone,
      Map<Nemesis.Fault, Long> faults,
      Map<Operator.Change, Long> changes,
      String fingerprint) {}

  private final SimWorld world;
  private final Workload workload;
  private final Nemesis nemesis;
  private final Operator operator;

  private SimRun(long seed, int size) {
    world = SimWorld.exactly(seed, size);
    workload = new Workload(world);
    nemesis = new Nemesis(world);
    operator = new Operator(world, workload);
  }

  /** Runs a seed. @throws SimFailure if a check fails */
  static Result run(long seed, long faultSeconds) {
    return run(seed, faultSeconds, /* losesDisk= */ false);
  }

  /** Like {@link #run(long, long)}, with a {@link LostDisk} in the first half of the faults. */
  static Result runWithLostDisk(long seed, long faultSeconds) {
    return run(seed, faultSeconds, /* losesDisk= */ true);
  }

  private static Result run(long seed, long faultSeconds, boolean losesDisk) {
    final SimRun run = new SimRun(seed, seed % 4 == 0 ? 5 : 3);
    try {
      return run.play(faultSeconds, losesDisk);
    } catch (SimFailure e) {
      throw e;
    } catch (RuntimeException | Error e) {
      throw run.world.failure("the run failed", e);
    }
  }

  private Result play(long faultSeconds, boolean losesDisk) {
    world.members().forEach(SimMember::start);
    workload.start();
    new BoundsOracle(world).start();
    new MinorityHangs(world).run();
    nemesis.start();
    if (losesDisk) {
      final LostDisk loss = new LostDisk(world, faultSeconds * SimWorld.SECOND / 2);
      nemesis.plan(loss);
      operator.startByReplacing(loss.member());
    } else {
      operator.start();
    }
    world.run(faultSeconds * SimWorld.SECOND);
    nemesis.stop();
    operator.stop();
    world.run(SimWorld.MILLI);
    world.heal();
    workload.watchers().forEach(WatchClient::heal);
    demandProgress();
    final long restFrom = world.events().now();
    workload.stop();
    world.run(REST_NANOS / 3);
    final GrowthOracle growth = new GrowthOracle(world);
    world.run(REST_NANOS - REST_NANOS / 3);
    growth.check();
    demandAgreement();
    workload.leases().checkAbandonedAreGone(restFrom);
    return result();
  }

  private void demandProgress() {
    final long writes = workload.writes();
    final long reads = workload.reads();
    for (long left = PROGRESS_NANOS; left > 0; left -= SimWorld.SECOND) {
      world.run(SimWorld.SECOND);
      if (workload.writes() == writes) {
        superviseRemoved();
      }
    }
    world.check(
        workload.writes() > writes + 10 && workload.reads() > reads + 10,
        "healed, but no progress within %d s:%s",
        PROGRESS_NANOS / SimWorld.SECOND,
        world.members().stream().map(SimRun::describe).collect(Collectors.joining()));
  }

  private static String describe(SimMember member) {
    final SimMember.Life life = member.life();
    return "\n  %s %x %s"
        .formatted(
            member.name(),
            member.id(),
            life == null ? "is down" : life.probe().status() + " " + life.probe().config());
  }

  /**
   * Restarts removed members, like a supervisor. A removed member stops one second after it has
   * applied its removal. The only remaining member of two may not know by then that the removal is
   * committed, and can learn it only from the removed one.
   */
  private void superviseRemoved() {
    world.members().stream().filter(SimMember::isRetired).forEach(SimMember::start);
  }

  private void demandAgreement() {
    final List<Member> members = world.oracles().members();
    for (SimMember member : world.members()) {
      final SimMember.Life life = member.life();
      if (world.oracles().isRemoved(member.id())) {
        world.check(
            life == null || knowsNobody(life), "%s was removed but does not stop", member.name());
        continue;
      }
      world.check(!member.hasLostDisk(), "%s has lost its disk, and is a member", member.name());
      world.check(
          life != null && life.member().currentRevision() == world.ledger().last(),
          "%s is not at revision %d",
          member.name(),
          world.ledger().last());
    }
    world.check(
        members.stream()
            .allMatch(member -> world.members().stream().anyMatch(m -> m.id() == member.getID())),
        "an added member has not joined: %s",
        members);
    world.check(
        world.ledger().last() >= workload.acknowledged(), "an acknowledged write is missing");
    workload.watchers().forEach(WatchClient::heal);
    world.run(2 * SimWorld.SECOND);
    workload.checkWatchersAreCurrent();
  }

  /**
   * Whether all members that a removed member knows were removed too, so that none can tell it to
   * stop.
   */
  private boolean knowsNobody(SimMember.Life life) {
    return life.probe().members().stream()
        .allMatch(member -> world.oracles().isRemoved(member.getID()));
  }

  private Result result() {
    final long watched = workload.watchers().stream().mapToLong(WatchClient::given).sum();
    return new Result(
        world.events().now(),
        world.events().count(),
        workload.writes(),
        workload.reads(),
        watched,
        workload.leases().removed(),
        nemesis.counts(),
        operator.counts(),
        world.events().count() + "/" + world.ledger().last() + "/" + watched);
  }
}
