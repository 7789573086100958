package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One seed of a self-forming cluster: starts under faults, more faults, recovery, and a rolling
 * replacement of all machines that waits for nothing but readiness.
 */
final class FleetRun {
  private static final long SECOND = SimEvents.SECOND;
  private static final int FAULTS = 14;

  private final Site site;
  private final RandomGenerator random;
  private final Fleet fleet;
  private final boolean hasTwoGroups; // Each half of a list has enough machines to form.
  private final boolean isList; // Else a name has the addresses of all machines.
  private final boolean hasImage; // Each new disk has the files of one training run.
  private Optional<SimInstance> image = Optional.empty();
  private int urls;
  private long hangsUntil;

  private FleetRun(long seed) {
    this.site = new Site("SelfFormingSimulationTest", seed);
    this.random = site.random();
    this.hasTwoGroups = seed % 8 == 0;
    this.hasImage = seed % 5 == 2;
    final int voters = !hasTwoGroups && random.nextInt(5) == 0 ? 5 : 3;
    this.isList = hasTwoGroups || random.nextBoolean();
    this.fleet =
        new Fleet(
            site, new SimInstance.Settings("i", "", voters, any -> seeds(), Optional.empty()));
    final int spares = hasTwoGroups ? voters : List.of(0, 0, 1, 3).get(random.nextInt(4));
    for (int i = voters + spares; i > 0; i--) {
      fleet.add(newUrl());
    }
  }

  /** Returns the fleet at the end of the run. */
  static Fleet run(long seed) {
    final FleetRun run = new FleetRun(seed);
    run.site.traced(run::play);
    return run.fleet;
  }

  private void play() {
    if (hasImage) {
      image = Optional.of(fleet.trainImage());
      fleet.machines().forEach(this::replaceDisk);
    }
    form();
    for (int i = 0; i < FAULTS; i++) {
      fault();
      site.run(random.nextLong((random.nextInt(6) == 0 ? 15 : 3) * SECOND));
    }
    heal();
    roll();
    heal();
  }

  private String newUrl() {
    return "http://h" + urls++ + ":1";
  }

  private Seeds seeds() {
    return new Seeds(fleet.machines().stream().map(SimInstance::url).sorted().toList(), isList);
  }

  private void form() {
    if (hasTwoGroups || random.nextBoolean()) {
      site.partition(shuffled().subList(0, fleet.machines().size() / 2));
    }
    final long spread = random.nextBoolean() ? 1 : SECOND;
    for (SimInstance machine : shuffled()) {
      machine.start();
      site.run(random.nextLong(spread));
    }
    for (int i = random.nextInt(4); i > 0; i--) { // In the middle of the agreement.
      site.run(random.nextLong(SECOND / 5));
      final SimInstance machine = any();
      machine.kill(true);
      if (mayLose(machine) && random.nextBoolean()) {
        replaceDisk(machine);
      }
      machine.start();
    }
    site.run(random.nextLong(10 * SECOND));
  }

  private void fault() {
    final SimInstance machine = any();
    switch (random.nextInt(14)) {
      case 0 -> machine.kill(random.nextBoolean());
      case 1 -> machine.leave(() -> {});
      case 2 -> site.partition(shuffled().subList(0, 1 + random.nextInt(fleet.voters() - 1)));
      case 3 -> site.partition(List.of());
      case 4 -> wipe(machine);
      case 5 -> {
        wipe(machine);
        any().leave(() -> {});
      }
      case 6 -> move(shuffled().subList(0, 2));
      case 7 -> move(shuffled());
      case 8 -> machine.leave(() -> wipe(machine));
      case 9 -> site.network().setBad(random.nextBoolean());
      case 10, 11 -> hang(machine);
      default -> {
        site.partition(List.of());
        fleet.machines().forEach(SimInstance::start);
      }
    }
  }

  private void hang(SimInstance machine) {
    if (machine.isUp()) {
      final Hang part = Hang.values()[random.nextInt(Hang.values().length)];
      final long nanos = random.nextLong(30 * SECOND);
      machine.hang(part, nanos);
      hangsUntil = Math.max(hangsUntil, site.events().now() + nanos);
    }
  }

  private void wipe(SimInstance machine) {
    if (mayLose(machine)) {
      replaceDisk(machine);
      if (!isList && random.nextBoolean()) {
        machine.moveTo(newUrl());
      }
    }
    machine.start();
  }

  private void replaceDisk(SimInstance machine) {
    machine.wipe();
    image.ifPresent(machine::copyDisk);
  }

  /** Gives the machines new addresses, or those of each other. */
  private void move(List<SimInstance> machines) {
    final boolean swaps = isList || random.nextBoolean();
    final List<String> old = machines.stream().map(SimInstance::url).toList();
    for (int i = 0; i < machines.size(); i++) {
      machines.get(i).moveTo(swaps ? old.get((i + 1) % old.size()) : newUrl());
    }
    machines.forEach(SimInstance::start);
  }

  /**
   * Whether the promise still applies without this disk: a majority of the voters keeps its data,
   * and the empty machines are too few to be a quorum of the addresses.
   */
  private boolean mayLose(SimInstance lost) {
    final List<InstanceState> all =
        fleet.machines().stream().flatMap(m -> m.state().stream()).toList();
    if (all.stream().noneMatch(p -> p.cluster().exists() || p.accepted().bootstrap().exists())) {
      return true;
    }
    final long informed =
        fleet.machines().stream()
            .filter(m -> !m.equals(lost) && m.state().filter(p -> p.cluster().exists()).isPresent())
            .count();
    final Optional<SimInstance> leader = fleet.leader();
    if (2 * informed < fleet.machines().size() || leader.isEmpty()) {
      return false;
    }
    // While a change is under way, it is open who the voters are.
    final RunningMember member = leader.get().member().orElseThrow();
    if (member.appliedIndex() < member.raftStatus().lastIndex() || member.pendingProposals() > 0) {
      return false;
    }
    final List<Member> voters = member.members().stream().filter(m -> !m.getIsLearner()).toList();
    // A sole voter needs its learner from the promotion on, which rests on a report of the past.
    if (voters.size() == 1 && lost.state().filter(InstanceState::isMember).isPresent()) {
      return false;
    }
    final long left =
        voters.stream()
            .flatMap(voter -> fleet.running(voter.getID()).stream())
            .filter(m -> !m.equals(lost) && !m.isLeaving() && site.areConnected(m, leader.get()))
            .count();
    return left > voters.size() / 2;
  }

  private void heal() {
    site.partition(List.of());
    site.network().setBad(false);
    site.run(Math.max(0, hangsUntil - site.events().now()));
    site.await(
        "those that leave", () -> fleet.machines().stream().noneMatch(SimInstance::isLeaving));
    fleet.machines().forEach(SimInstance::start);
    site.await("the full number of voters", fleet::isWhole);
    site.run(3 * SECOND);
    site.await("the full number of voters", fleet::isWhole);
    fleet.checkWrites();
  }

  private void roll() {
    final boolean surges = !isList && random.nextBoolean();
    for (SimInstance old : shuffled()) {
      if (surges) {
        final SimInstance added = fleet.add(newUrl());
        image.ifPresent(added::copyDisk);
        startAndAwait(added);
      }
      final boolean isAwaited = !surges || random.nextBoolean();
      final Runnable gone = surges ? () -> fleet.machines().remove(old) : () -> {};
      if (random.nextInt(3) == 0) {
        old.kill(true);
        gone.run();
      } else {
        old.leave(gone);
        site.await("an instance to leave", () -> !isAwaited || !old.isUp());
        site.run(SECOND / 5); // The next process takes longer to start than a report to arrive.
      }
      if (!surges) {
        replaceDisk(old);
        old.moveTo(isList ? old.url() : newUrl());
        startAndAwait(old);
      }
    }
  }

  private void startAndAwait(SimInstance machine) {
    machine.start();
    site.await("readiness", machine::isReady);
  }

  private SimInstance any() {
    return fleet.machines().get(random.nextInt(fleet.machines().size()));
  }

  private List<SimInstance> shuffled() {
    return site.shuffled(fleet.machines());
  }
}
