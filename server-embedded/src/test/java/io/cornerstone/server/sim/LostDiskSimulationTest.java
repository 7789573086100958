package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A bare majority of a fixed list confirms writes. Then one of those members loses its disk, and
 * restarts while only the members that lack the writes are running.
 */
class LostDiskSimulationTest {
  static List<Long> seeds() {
    return SimSeeds.chosenOr(6, 100);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneLostDiskLosesNoConfirmedWrite(long seed) {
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
    lagging.forEach(SimMember::start);
    if (random.nextBoolean()) { // Otherwise the peer answers before it has replayed its log.
      world.run(random.nextLong(3 * SimWorld.SECOND));
    }
    wiped.startEmpty(List.of(story.await(world.network().introduce(lagging.get(0).id()))));
    world.run(5 * SimWorld.SECOND);
    current.stream().skip(1).forEach(SimMember::start);

    story.insist("a later write", () -> story.beginPut(lagging.get(0), "later", 0));
    assertThat(story.await(story.get(lagging.get(0), "confirmed")).kvs()).hasSize(1);
    assertThat(wiped.lastFailure()).hasMessageContaining("has already been bootstrapped");
  }
}
