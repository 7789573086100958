package io.cornerstone.server.sim;

import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Injects faults into a run. */
final class Nemesis {
  /** The types of faults. */
  enum Fault {
    POWER_LOSS,
    POWER_LOSS_OF_ALL,
    KILL,
    SHUT_DOWN,
    RESTART,
    ELECTION_STORM,
    PAUSE,
    STALL,
    HANG,
    CUT,
    CUT_ONE_WAY,
    ISOLATE,
    RESET,
    HUNG_CONNECTION,
    BAD_WEATHER,
    MEND,
    FAILED_SYNC,
    FAILED_WRITE,
    FULL_DISK,
    CLOCK_JUMP,
    FLIPPED_BIT,
    FLIPPED_BIT_IN_USE,
    LOST_DISK
  }

  /** A {@link LostDisk} has its own time. */
  private static final List<Fault> AT_RANDOM =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Fault.LOST_DISK)));

  private static final long STEP_NANOS_MAX = SimWorld.SECOND;
  private static final long HANG_NANOS_MAX = 10 * SimWorld.SECOND;
  private static final int STORM_MILLIS = 4000;

  /** The name prefixes of all executors of a member. */
  private static final List<String> EXECUTORS =
      List.of("raft", "apply", "sync", "disk", "watch", "snapshot", "read");

  private final SimWorld world;
  private final RandomGenerator random;
  private final Map<Fault, Long> counts = new EnumMap<>(Fault.class);
  private @Nullable LostDisk lostDisk;
  private boolean isOver;

  Nemesis(SimWorld world) {
    this.world = world;
    this.random = world.random();
  }

  void start() {
    world.events().after(random.nextLong(STEP_NANOS_MAX), this::step);
  }

  /** Adds this fault to the others. */
  void plan(LostDisk loss) {
    lostDisk = loss;
  }

  void stop() {
    isOver = true;
  }

  Map<Fault, Long> counts() {
    return counts;
  }

  private void step() {
    if (isOver) {
      return;
    }
    final List<SimMember> down =
        world.present().stream().filter(member -> member.life() == null).toList();
    final Fault fault =
        down.isEmpty() || random.nextInt(3) > 0
            ? AT_RANDOM.get(random.nextInt(AT_RANDOM.size()))
            : Fault.RESTART;
    inflict(fault, world.anyMember(), world.anyMember());
    if (lostDisk != null && lostDisk.isDue()) {
      inflict(Fault.LOST_DISK, lostDisk.member(), lostDisk.member());
    }
    start();
  }

  private void inflict(Fault fault, SimMember member, SimMember other) {
    counts.merge(fault, 1L, Long::sum);
    switch (fault) {
      case POWER_LOSS -> member.crash(true);
      case POWER_LOSS_OF_ALL -> world.members().forEach(each -> each.crash(true));
      case KILL -> member.crash(false);
      case SHUT_DOWN -> member.shutDown();
      case RESTART ->
          world.members().stream().filter(each -> each.life() == null).forEach(SimMember::start);
      case ELECTION_STORM -> storm();
      case PAUSE, STALL -> holdUp(fault, member);
      case HANG -> hang(member);
      case CUT -> {
        cut(member, other);
        cut(other, member);
      }
      case CUT_ONE_WAY -> cut(member, other);
      case ISOLATE ->
          world
              .members()
              .forEach(each -> {
                cut(member, each);
                cut(each, member);
              });
      case RESET -> world.network().reset(member.id(), other.id());
      case HUNG_CONNECTION -> world.network().hang(member.id(), other.id());
      case BAD_WEATHER -> world.network().setBad(true);
      case MEND -> world.network().mend();
      case FAILED_SYNC, FAILED_WRITE, FULL_DISK -> breakDisk(fault, member);
      case CLOCK_JUMP -> jump(member);
      case FLIPPED_BIT -> flipBit(member);
      case FLIPPED_BIT_IN_USE -> damage(member);
      case LOST_DISK -> member.wipe();
    }
  }

  /**
   * Restarts all members at once, so that several campaign in the same term. Then cuts the power of
   * members that have just moved to a new term: their promises in that term must survive.
   */
  private void storm() {
    world.trace("election storm");
    world.network().mend();
    for (SimMember member : world.present()) {
      member.crash(true);
      member.start();
    }
    final Map<String, Long> terms = new HashMap<>();
    for (long at = 1; at <= STORM_MILLIS; at++) {
      world.events().after(at * SimWorld.MILLI, () -> watchStorm(terms));
    }
  }

  private void watchStorm(Map<String, Long> terms) {
    for (SimMember member : world.members()) {
      final SimMember.Life life = member.life();
      if (life != null && !member.hasFailed() && !isOver) {
        final RaftStatus status = life.probe().status();
        final Long before = terms.put(member.name(), status.term());
        final boolean hasVoted =
            before != null && before < status.term() && status.role() == Role.FOLLOWER;
        if (hasVoted && random.nextInt(4) > 0) {
          member.crash(true);
          member.start();
        }
      }
    }
  }

  private void cut(SimMember from, SimMember to) {
    if (from != to) {
      world.trace("connection from %s to %s is cut", from.name(), to.name());
      world.network().setCut(from.id(), to.id(), true);
    }
  }

  private void holdUp(Fault fault, SimMember member) {
    final SimMember.Life life = member.life();
    if (life != null) {
      final long until = world.events().now() + random.nextLong(4 * SimWorld.SECOND);
      final String what = EXECUTORS.get(random.nextInt(EXECUTORS.size()));
      world.trace("%s: %s %s", member.name(), fault, fault == Fault.PAUSE ? "" : what);
      if (fault == Fault.PAUSE) {
        life.scheduler().pause(until);
      } else {
        life.scheduler().stall(what, until);
      }
    }
  }

  /** Unlike a {@link Fault#STALL}, it mostly lasts long enough for the member to withdraw. */
  private void hang(SimMember member) {
    final SimMember.Life life = member.life();
    if (life != null) {
      final Hang hang = Hang.values()[random.nextInt(Hang.values().length)];
      world.trace("%s: %s hangs", member.name(), hang);
      hang.inflict(life.scheduler(), world.events().now() + random.nextLong(HANG_NANOS_MAX));
    }
  }

  private void breakDisk(Fault fault, SimMember member) {
    if (member.life() == null) {
      return;
    }
    world.trace("%s: %s", member.name(), fault);
    member.mayFail();
    switch (fault) {
      case FAILED_SYNC -> member.disk().faults().fail(SimFaults.Kind.SYNC, 1 + random.nextInt(20));
      case FAILED_WRITE ->
          member.disk().faults().fail(SimFaults.Kind.WRITE, 1 + random.nextInt(20));
      default ->
          member.disk().faults().setCapacity(member.disk().totalBytes() + random.nextInt(10_000));
    }
  }

  private void jump(SimMember member) {
    final SimMember.Life life = member.life();
    if (life != null) {
      life.clock().jump(random.nextLong(-3_600_000, 3_600_000));
    }
  }

  /**
   * Flips a bit on a copy of the disk, so the cluster keeps its data. Opening the copy must either
   * fail or yield the common history.
   */
  private void flipBit(SimMember member) {
    final SimDisk copy = member.disk().kill();
    final Path file = anyFile(copy, "", false);
    if (file == null) {
      return;
    }
    try {
      copy.flipBit(file, random.nextLong(size(copy, file, false) * 8));
    } catch (IOException e) {
      throw world.failure("the simulated disk failed", e);
    }
    world.oracles().checkDamaged(member, copy, file);
  }

  /**
   * Flips a bit in a store file that a running member uses. The member must stop when it reads the
   * damage, and all its answers until then must be correct.
   */
  private void damage(SimMember member) {
    final Path file = anyFile(member.disk(), ".seg", true);
    if (member.life() == null || member.isDamaged() || file == null) {
      return;
    }
    world.trace("%s: damage in %s", member.name(), file);
    try {
      member.damage(file, random.nextLong(size(member.disk(), file, true) * 8));
    } catch (IOException e) {
      throw world.failure("the simulated disk failed", e);
    }
  }

  /**
   * Picks a non-empty file whose name has this suffix; null if there is none. With {@code
   * isDurable}, only content on the medium counts.
   */
  private @Nullable Path anyFile(SimDisk disk, String end, boolean isDurable) {
    final List<Path> files =
        disk.files().stream()
            .filter(file -> file.toString().endsWith(end) && size(disk, file, isDurable) > 0)
            .toList();
    return files.isEmpty() ? null : files.get(random.nextInt(files.size()));
  }

  private long size(SimDisk disk, Path file, boolean isDurable) {
    try (DiskFile open = disk.open(file, false)) {
      return isDurable ? disk.durableBytes(file) : open.size();
    } catch (IOException e) {
      throw world.failure("the simulated disk failed", e);
    }
  }
}
