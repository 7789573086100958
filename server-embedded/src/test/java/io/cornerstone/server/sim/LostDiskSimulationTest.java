package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.StartWarnings;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A bare majority of a fixed list confirms writes. Then one of those members loses its disk, and
 * restarts before the members that have the writes.
 */
class LostDiskSimulationTest {
  static List<Long> seeds() {
    return SimSeeds.chosenOr(6, 100);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneLostDiskLosesNoConfirmedWrite(long seed) {
    loseDisk(
        seed,
        (story, wiped, lagging) -> {
          final SimWorld world = story.world();
          lagging.forEach(SimMember::start);
          if (world.random().nextBoolean()) { // Otherwise the peer has not replayed its log yet.
            world.run(world.random().nextLong(3 * SimWorld.SECOND));
          }
          wiped.startEmpty(List.of(story.await(world.network().introduce(lagging.get(0).id()))));
        });
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theEmptyMemberMayStartFirst(long seed) {
    loseDisk(
        seed,
        (story, wiped, lagging) -> {
          final SimWorld world = story.world();
          final RandomGenerator random = world.random();
          wiped.startEmpty(List.of());
          for (int restarts = random.nextInt(3); restarts > 0; restarts--) {
            world.run(random.nextLong(5 * SimWorld.SECOND));
            wiped.crash(random.nextBoolean());
            wiped.start();
          }
          wiped.mayFail();
          world.network().setBad(random.nextBoolean());
          for (SimMember member : lagging) {
            world.run(random.nextLong(3 * SimWorld.SECOND));
            member.start();
          }
          story.await("the refusal", () -> wiped.life() == null);
          // The power fails before the refused files are deleted.
          assertThatThrownBy(() -> wiped.open(wiped.disk().kill()))
              .hasMessageContaining("its peers refused it at an earlier start");
        });
  }

  /** A peer that is cut off from the start of a late founder never learns that it has served. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aPeerThatHasMissedTheFirstStartDoesNotAdmitTheEmptyMember(long seed) {
    final Scenario story = Scenario.in(new SimWorld(seed, 3));
    final SimWorld world = story.world();
    final SimMember witness = story.member(0);
    final SimMember late = story.member(1);
    final SimMember lagging = story.member(2);
    List.of(witness, lagging).forEach(SimMember::start);
    story.await(story.running(lagging).ready());
    story.insist("a write", () -> story.beginPut(lagging, "early", 0));
    world.run(SimWorld.SECOND);
    story.life(lagging).scheduler().stall("raft", Long.MAX_VALUE / 2); // It still answers calls.
    late.start();
    story.await(story.running(late).ready());
    story.insist("the write", () -> story.beginPut(late, "confirmed", 0));
    List.of(witness, lagging).forEach(member -> member.crash(false));
    late.wipe();

    List.of(late, lagging).forEach(SimMember::start);
    world.run(10 * SimWorld.SECOND);
    witness.start();

    story.await("the refusal", () -> late.life() == null);
    assertThat(late.lastFailure()).hasMessageContaining("has already been bootstrapped");
    story.insist("a later write", () -> story.beginPut(lagging, "later", 0));
    assertThat(story.await(story.get(lagging, "confirmed")).kvs()).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aLateFounderWaitsForAnAbsentOneUntilThatIsRemoved(long seed) {
    final Scenario story = Scenario.in(new SimWorld(seed, 5));
    final SimMember first = story.member(0);
    final SimMember late = story.member(3);
    story.world().members().subList(0, 3).forEach(SimMember::start);
    story.world().members().subList(0, 3).forEach(one -> story.await(story.running(one).ready()));

    late.start();
    story.world().run(10 * SimWorld.SECOND);
    assertThat(story.running(late).ready()).isNotDone();

    story.insist(
        "the removal",
        () -> story.running(first).membership().remove(story.member(4).id(), Identity.NONE));
    story.await(story.running(late).ready());
  }

  @Test
  void aWaitingFounderNamesTheRemediesEachMinute() throws Exception {
    final Scenario story = Scenario.in(new SimWorld(seeds().getFirst(), 3));
    final SimMember absent = story.member(0);
    final SimMember present = story.member(1);
    List.of(absent, present).forEach(SimMember::start);
    story.await(story.running(present).ready());
    absent.crash(false);

    final List<String> lines =
        StartWarnings.with(
            "waits until all others have answered",
            () -> {
              story.member(2).start();
              story.world().run(100 * SimWorld.SECOND);
              return () -> {};
            });

    assertThat(lines)
        .hasSize(2)
        .allSatisfy(line ->
            assertThat(line)
                .contains(Long.toHexString(absent.id()), "member remove", "force-new-cluster")
                .contains("stop all members") // This one would prevent the forced start.
                .doesNotContain(Long.toHexString(present.id())));
  }

  /** A founder that has published its URLs must not look like one that has lost its disk. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aLateFounderThatCrashesBeforeItsFirstSyncIsNotRefused(long seed) {
    final Scenario story = Scenario.in(new SimWorld(seed, 3));
    final SimWorld world = story.world();
    final SimMember late = story.member(2);
    story.member(0).start();
    story.member(1).start();
    story.insist("a write", () -> story.beginPut(story.member(0), "early", 0));

    late.start();
    story.life(late).scheduler().stall("disk", world.events().now() + 10 * SimWorld.SECOND);
    world.run(world.random().nextLong(5 * SimWorld.SECOND));
    late.crash(true);
    late.start();

    story.await(story.running(late).ready());
  }

  /** Starts the member without a disk and the members that lack the write. */
  private interface Restart {
    void run(Scenario story, SimMember wiped, List<SimMember> lagging);
  }

  private static void loseDisk(long seed, Restart restart) {
    final Scenario story = new Scenario(seed, seed % 3 == 0 ? 5 : 3);
    final SimWorld world = story.world();
    final RandomGenerator random = world.random();
    final List<SimMember> all = new ArrayList<>(world.members());
    Collections.shuffle(all, new Random(random.nextLong()));
    final List<SimMember> lagging = all.subList(0, all.size() / 2);
    final List<SimMember> current = all.subList(all.size() / 2, all.size());
    final SimMember wiped = current.get(0);
    all.forEach(member -> story.await(story.running(member).ready()));
    story.puts(wiped, "earlier", random.nextBoolean() ? 0 : random.nextInt(80));
    world.run(SimWorld.SECOND); // Each log gets the publications of all members.

    lagging.forEach(member -> member.crash(random.nextBoolean()));
    story.insist("the write", () -> story.beginPut(wiped, "confirmed", 0));
    current.forEach(member -> member.crash(random.nextBoolean()));
    wiped.wipe();
    restart.run(story, wiped, lagging);
    world.run(5 * SimWorld.SECOND);
    world.network().mend();
    current.stream().skip(1).forEach(SimMember::start);

    story.insist("a later write", () -> story.beginPut(lagging.get(0), "later", 0));
    assertThat(story.await(story.get(lagging.get(0), "confirmed")).kvs()).hasSize(1);
    assertThat(wiped.lastFailure()).hasMessageContaining("has already been bootstrapped");
  }
}
