package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Three voters and three standbys under lock traffic, whose processes die or whose disks hang.
 * {@code -Dcornerstone.seeds=FROM-TO} runs other seeds.
 */
class ReplacedVotersSimulationTest {
  private static final long SECOND = SimEvents.SECOND;
  private static final List<Hang> HANGS = List.of(Hang.LOG, Hang.APPLY, Hang.WHOLE_DISK);

  @TestFactory
  Stream<DynamicTest> twoVotersThatDieFiveSecondsApartCostNoMajority() {
    return seeds(run -> {
      // The network could otherwise spend four of the five seconds on copying the data.
      run.site.network().makeTransfersQuick();
      run.anyVoter().kill(false);
      final List<SimInstance> others = run.voters();
      run.site.run(5 * SECOND);
      run.site.shuffled(others).get(0).kill(false);
      run.checkHeals();
    });
  }

  @TestFactory
  Stream<DynamicTest> aSuccessorMayDieAtAnyStep() {
    return seeds(run -> {
      run.anyVoter().kill(false);
      final List<SimInstance> others = run.voters();
      run.site.await("a learner", () -> run.members().size() == 3);
      run.site.run(run.site.random().nextLong(2 * SECOND));
      run.members().stream().filter(one -> !others.contains(one)).forEach(one -> one.kill(false));
      run.checkHeals();
    });
  }

  @TestFactory
  Stream<DynamicTest> aStandbyReplacesAVoterWhoseDiskHangs() {
    return seeds(run -> {
      final SimInstance sick = run.anyVoter();
      sick.hang(run.anyHang(), 60 * SECOND);
      run.site.run(25 * SECOND);

      assertThat(sick.state().orElseThrow().isMember()).as("it has given up its id").isFalse();
      for (SimInstance one : run.fleet.machines()) {
        assertThat(one.isReady()).isTrue();
        assertThat(one.status().tolerance()).extracting("voters").isEqualTo(1);
        assertThat(one.status().targets().peerUrls()).hasSize(3).doesNotContain(sick.url());
      }
      run.site.run(40 * SECOND);
      assertThat(sick.member()).isEmpty();
      run.checkHeals();
    });
  }

  @TestFactory
  Stream<DynamicTest> noVoterIsReplacedWhileAllDisksStallTogether() {
    return seeds(run -> {
      final List<SimInstance> before = run.voters();
      for (int i = 0; i < 4; i++) {
        before.forEach(one -> one.hang(Hang.WHOLE_DISK, 15 * SECOND));
        run.site.run(15 * SECOND + run.site.random().nextLong(SECOND));
      }
      run.checkHeals();
      assertThat(run.voters()).isEqualTo(before);
    });
  }

  @TestFactory
  Stream<DynamicTest> votesStopMovingIfEachDiskStallsInTurn() {
    return seeds(run -> {
      final Set<Long> ids = new HashSet<>();
      for (int i = 0; i < 7; i++) {
        run.voters().forEach(one -> ids.add(one.state().orElseThrow().id()));
        run.anyVoter().hang(Hang.WHOLE_DISK, 20 * SECOND);
        run.site.run(25 * SECOND);
      }
      assertThat(ids).as("each instance has had one member").hasSize(6);
      run.checkHeals();
    });
  }

  private static Stream<DynamicTest> seeds(Consumer<Run> scenario) {
    return SimSeeds.chosenOr(2, 60).stream()
        .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> new Run(seed).play(scenario)));
  }

  private static final class Run {
    final Site site;
    final Fleet fleet;
    final LockTraffic locks;

    Run(long seed) {
      final Seeds seeds =
          new Seeds(IntStream.range(0, 6).mapToObj(i -> "http://h" + i + ":1").toList(), true);
      site = new Site("ReplacedVotersSimulationTest", seed);
      fleet = new Fleet(site, new SimInstance.Settings("i", "", 3, any -> seeds, Optional.empty()));
      locks = new LockTraffic(fleet);
      seeds.urls().forEach(fleet::add);
    }

    void play(Consumer<Run> scenario) {
      site.traced(() -> {
        fleet.machines().forEach(SimInstance::start);
        site.await("all voters", fleet::isWhole);
        site.run(5 * SECOND + site.random().nextLong(SECOND));
        try {
          scenario.accept(this);
        } catch (AssertionError e) {
          throw site.failure(String.valueOf(e.getMessage()), e);
        }
      });
    }

    List<SimInstance> members() {
      return fleet.machines().stream().filter(one -> one.member().isPresent()).toList();
    }

    List<SimInstance> voters() {
      return fleet.machines().stream().filter(SimInstance::isVoter).toList();
    }

    SimInstance anyVoter() {
      return site.shuffled(voters()).get(0);
    }

    Hang anyHang() {
      return site.shuffled(HANGS).get(0);
    }

    /** The dead never return. */
    void checkHeals() {
      fleet.machines().removeIf(one -> !one.isUp());
      site.await("all voters", fleet::isWhole);
      final int holds = locks.holds();
      site.await("a lock", () -> locks.holds() > holds);
      fleet.checkWrites();
    }
  }
}
