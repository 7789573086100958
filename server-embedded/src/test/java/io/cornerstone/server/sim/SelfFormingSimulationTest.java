package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Simulates clusters that form and heal themselves. {@code -Dcornerstone.seeds=FROM-TO} runs other
 * seeds.
 */
class SelfFormingSimulationTest {
  @TestFactory
  Stream<DynamicTest> oneClusterKeepsItsWritesAndRegainsItsVoters() {
    return SimSeeds.chosenOr(4, 200).stream()
        .map(seed ->
            DynamicTest.dynamicTest(
                "seed " + seed,
                () -> assertThat(FleetRun.run(seed).acknowledgedWrites()).isGreaterThan(10)));
  }

  @TestFactory
  Stream<DynamicTest> theLastOfTwoVotersRemembersAfterAPowerLossThatItIsAlone() {
    return SimSeeds.chosenOr(4, 40).stream()
        .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> shrinkAndCrash(seed)));
  }

  private static void shrinkAndCrash(long seed) {
    final Site site = new Site("SelfFormingSimulationTest", seed);
    final Seeds seeds = new Seeds(List.of("http://a:1", "http://b:1"), true);
    final Fleet fleet =
        new Fleet(site, new SimInstance.Settings("i", "", 2, any -> seeds, Optional.empty()));
    final List<SimInstance> both = seeds.urls().stream().map(fleet::add).toList();
    both.forEach(SimInstance::start);
    site.await("both voters", fleet::isWhole);

    both.get(0).leave(() -> both.get(1).kill(true));
    site.await("the leaver", () -> !both.get(1).isUp());
    both.get(1).start();

    site.await("the last voter", both.get(1)::isReady);
    fleet.checkWrites();
  }

  @TestFactory
  Stream<DynamicTest> aSecretThatIsChangedWithoutARotationFoundsNoSecondCluster() {
    return SimSeeds.chosenOr(2, 100).stream()
        .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> changeSecret(seed)));
  }

  /** Three of five listed hosts restart empty with a new secret, which is then taken back. */
  private static void changeSecret(long seed) {
    final Site site = new Site("SelfFormingSimulationTest", seed);
    final Seeds seeds =
        new Seeds(
            Stream.of("a", "b", "c", "d", "e").map(host -> "http://" + host + ":1").toList(), true);
    final Fleet fleet =
        new Fleet(site, new SimInstance.Settings("i", "", 3, any -> seeds, Optional.empty()));
    final LockTraffic locks = new LockTraffic(fleet);
    seeds.urls().stream().map(fleet::add).forEach(SimInstance::start);
    site.await("all voters", fleet::isWhole);
    final List<SimInstance> changed = site.shuffled(fleet.machines()).subList(0, 3);
    fleet.setSecrets(1, 1);
    for (SimInstance machine : changed) {
      machine.leave(machine::wipe);
      site.await("the leaver", () -> !machine.isUp());
      machine.start();
    }
    site.run(20 * SimEvents.SECOND);
    assertThat(changed).noneMatch(SimInstance::isReady);

    fleet.setSecrets(0, 0);
    changed.forEach(machine -> machine.kill(false));
    changed.forEach(SimInstance::start);
    site.await("all voters", fleet::isWhole);
    final int holds = locks.holds();
    site.await("a lock", () -> locks.holds() > holds);
    fleet.checkWrites();
  }

  @TestFactory
  Stream<DynamicTest> aContainerFromATrainedImageDoesNotVoteForItsPredecessor() {
    return SimSeeds.chosenOr(2, 20).stream()
        .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> recreateFromImage(seed)));
  }

  /** One voter lags, and one is down. The third is recreated with the directory of its image. */
  private static void recreateFromImage(long seed) {
    final Fleet fleet = threeListedMachines(seed);
    final Site site = fleet.site();
    final SimInstance recreated = fleet.machines().get(0);
    final SimInstance down = fleet.machines().get(1);
    final SimInstance lagging = fleet.machines().get(2);
    final SimInstance image = fleet.trainImage();
    recreated.copyDisk(image);
    fleet.machines().forEach(SimInstance::start);
    site.await("all voters", fleet::isWhole);

    lagging.kill(false);
    final int known = fleet.acknowledgedWrites();
    site.await("writes of two voters", () -> fleet.acknowledgedWrites() > known + 3);
    down.kill(false);
    recreated.wipe();
    recreated.copyDisk(image);
    recreated.start();
    lagging.start();
    site.run(25 * SimEvents.SECOND);
    assertThat(fleet.leader()).as("a leader that lacks the last writes").isEmpty();

    down.start();
    site.await("all voters", fleet::isWhole);
    fleet.checkWrites();
  }

  @TestFactory
  Stream<DynamicTest> idsOfShortLivesHoldUpNeitherFormingNorJoining() {
    return SimSeeds.chosenOr(2, 40).stream()
        .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> liveBriefly(seed)));
  }

  private static void liveBriefly(long seed) {
    final Fleet fleet = threeListedMachines(seed);
    final SimInstance restless = fleet.machines().get(0);
    fleet.machines().forEach(SimInstance::start);
    restartEverLater(restless, fleet);
    restless.wipe();
    restless.start();
    restartEverLater(restless, fleet);
    fleet.checkWrites();
  }

  /** The first lives end when the others have heard the id, but before a vote or a cluster. */
  private static void restartEverLater(SimInstance machine, Fleet fleet) {
    final Site site = fleet.site();
    for (long millis = 1; millis < 1000; millis *= 2) {
      site.run(site.random().nextLong(millis * SimEvents.MILLI));
      machine.kill(site.random().nextBoolean());
      machine.start();
    }
    site.await("all voters", fleet::isWhole);
  }

  private static Fleet threeListedMachines(long seed) {
    final Seeds seeds = new Seeds(List.of("http://a:1", "http://b:1", "http://c:1"), true);
    final Fleet fleet =
        new Fleet(
            new Site("SelfFormingSimulationTest", seed),
            new SimInstance.Settings("i", "", 3, any -> seeds, Optional.empty()));
    seeds.urls().forEach(fleet::add);
    return fleet;
  }

  @Test
  void aSeedReplaysTheSameRun() {
    assertThat(FleetRun.run(3).site().lastEvents()).isEqualTo(FleetRun.run(3).site().lastEvents());
  }
}
