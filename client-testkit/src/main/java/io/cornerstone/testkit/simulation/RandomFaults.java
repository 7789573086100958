package io.cornerstone.testkit.simulation;

import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Causes a random fault every few seconds, and ends each some seconds later. */
final class RandomFaults {
  private static final long PAUSE_NANOS_MAX = 6 * SimEvents.SECOND;
  private static final long FAULT_NANOS_MAX = 6 * SimEvents.SECOND;

  /** Long enough for sessions to expire. */
  private static final long PROCESS_PAUSE_NANOS_MAX = 20 * SimEvents.SECOND;

  private static final long CLOCK_MILLIS_MAX = Duration.ofHours(1).toMillis();

  private final World world;
  private final RandomGenerator random;
  private List<SimulatedFault> kinds;
  private boolean isOver;

  RandomFaults(World world, List<SimulatedFault> kinds) {
    this.world = world;
    this.random = world.random();
    this.kinds = kinds;
  }

  void start() {
    later(PAUSE_NANOS_MAX, this::step);
  }

  /** Changes the kinds of later faults. */
  void choose(List<SimulatedFault> kinds) {
    this.kinds = kinds;
  }

  /** Causes no further faults, and does not end those that have begun. */
  void stop() {
    isOver = true;
  }

  private void later(long nanosMax, Runnable action) {
    world
        .events()
        .after(
            random.nextLong(nanosMax),
            () -> {
              if (!isOver) {
                action.run();
              }
            });
  }

  private void step() {
    if (!world.members().isEmpty()) {
      inflict(kinds.get(random.nextInt(kinds.size())));
    }
    start();
  }

  private void inflict(SimulatedFault fault) {
    switch (fault) {
      case KILL -> kill(any(world.machines()));
      case PAUSE -> pause(any(world.machines()));
      case CUT -> cut(any(world.machines()), any(world.members()));
      case ISOLATION -> isolate(any(world.machines()));
      default -> inflict(fault, any(world.members()));
    }
  }

  private void inflict(SimulatedFault fault, SimulatedMember member) {
    switch (fault) {
      case POWER_LOSS -> {
        member.losePower();
        later(FAULT_NANOS_MAX, member::restart);
      }
      case STALLED_DISK -> member.stallDisk(upTo(FAULT_NANOS_MAX / 2));
      case CLOCK_JUMP ->
          member.jumpClock(Duration.ofMillis(random.nextLong(-CLOCK_MILLIS_MAX, CLOCK_MILLIS_MAX)));
      case LOST_CONNECTIONS -> world.breakConnections(member);
      default -> throw new IllegalArgumentException("not a fault of members alone: " + fault);
    }
  }

  private void kill(SimulatedMachine machine) {
    boolean canRestart =
        switch (machine) {
          case SimulatedMember _ -> true;
          case SimulatedProcess process -> process.canRestart();
        };
    if (canRestart) {
      machine.kill();
      later(FAULT_NANOS_MAX, machine::restart);
    }
  }

  private void pause(SimulatedMachine machine) {
    machine.pause(
        upTo(
            switch (machine) {
              case SimulatedMember _ -> FAULT_NANOS_MAX;
              case SimulatedProcess _ -> PROCESS_PAUSE_NANOS_MAX;
            }));
  }

  /** One of the two is a member, since other processes have no connections with each other. */
  private void cut(SimulatedMachine one, SimulatedMachine member) {
    final boolean isToMember = random.nextBoolean();
    final SimulatedMachine from = isToMember ? one : member;
    final SimulatedMachine to = isToMember ? member : one;
    world.cut(from, to);
    later(FAULT_NANOS_MAX, () -> world.restore(from, to));
  }

  private void isolate(SimulatedMachine machine) {
    world.isolate(machine);
    later(
        FAULT_NANOS_MAX,
        () ->
            world
                .machines()
                .forEach(other -> {
                  world.restore(machine, other);
                  world.restore(other, machine);
                }));
  }

  private Duration upTo(long nanosMax) {
    return Duration.ofNanos(random.nextLong(nanosMax));
  }

  private <T> T any(List<? extends T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
