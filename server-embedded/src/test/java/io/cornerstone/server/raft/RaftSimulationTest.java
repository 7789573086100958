package io.cornerstone.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Simulates clusters of Raft cores on simulated time, network and disks, each from one seed. {@code
 * -Dcornerstone.seeds=FROM-TO} runs other seeds, {@code -Dcornerstone.seed=S} runs one.
 */
class RaftSimulationTest {
  private static final long DURATION = 8_000;
  private static final long SEED_OF_A_STORE_AHEAD = 969_965_031;

  @Test
  void staysSafeUnderFaultsAndProgressesAfterwards() {
    List<Long> seeds = SimSeeds.chosenOr(30, 100);
    long changes = 0;
    for (long seed : seeds) {
      changes += run(seed);
    }
    if (seeds.size() >= 30) { // One seed in four makes no change.
      assertThat(changes).as("configuration changes in all runs").isGreaterThan(seeds.size());
    }
  }

  /** The leader's store is ahead of its commit index, and its only follower needs a snapshot. */
  @Test
  void aLeaderSendsASnapshotBeforeItHasCommittedAnything() {
    assertThat(run(SEED_OF_A_STORE_AHEAD)).as("configuration changes").isPositive();
  }

  /** Returns the number of configuration changes. */
  private static long run(long seed) {
    SimWorld world = new SimWorld(seed);
    try {
      world.runFaulty(DURATION);
      world.healAndProgress();
      return world.oracle().changes();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "seed "
              + seed
              + " failed after "
              + world.events()
              + " events: "
              + e.getMessage()
              + "\nreplay with: mvn -pl server-embedded -am test -Dtest=RaftSimulationTest"
              + " -Dsurefire.failIfNoSpecifiedTests=false -Dcornerstone.seed="
              + seed
              + "\nlast state changes:\n"
              + String.join("\n", world.history()),
          e);
    }
  }
}
