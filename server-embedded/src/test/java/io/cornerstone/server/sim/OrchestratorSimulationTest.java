package io.cornerstone.server.sim;

import io.cornerstone.server.instance.SnapshotFolder;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * An {@link Orchestrator} runs one or two applications that share their addresses. {@code
 * -Dcornerstone.seeds=FROM-TO} runs other seeds.
 */
class OrchestratorSimulationTest {
  private static final int EVENTS = 3;

  @TestFactory
  Stream<DynamicTest> ordinaryEventsNeedNoOperatorAndBreakNoGuarantee() {
    return SimSeeds.chosenOr(Orchestrator.Event.values().length, 1000).stream()
        .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
  }

  private static void run(long seed) {
    final Site site = new Site("OrchestratorSimulationTest", seed);
    final Deque<String> urls = new ArrayDeque<>();
    for (int i = 0; i < 40; i++) {
      urls.add("http://h" + i + ":1");
    }
    final boolean isNamed = seed % 4 != 0;
    final List<Orchestrator> all = new ArrayList<>();
    for (String name : seed % 2 == 0 ? List.of("shop", "billing") : List.of("shop")) {
      all.add(application(site, urls, name, isNamed));
    }
    site.traced(() -> play(site, all, seed));
  }

  private static Orchestrator application(
      Site site, Deque<String> urls, String name, boolean isNamed) {
    final RandomGenerator random = site.random();
    final int voters = List.of(1, 2, 3, 3, 3, 3, 3, 5).get(random.nextInt(8));
    final Optional<SnapshotFolder> snapshots =
        random.nextInt(3) == 0
            ? Optional.of(
                new SnapshotFolder(
                    new SimDisk(),
                    Path.of("/snapshots"),
                    isNamed ? name : "",
                    random.nextBoolean()))
            : Optional.empty();
    return new Orchestrator(
        new Replicas(site, urls, name, isNamed, voters, snapshots), random.nextInt(3) == 0);
  }

  /** The seed chooses the first event, so that a few seeds have them all. */
  private static void play(Site site, List<Orchestrator> all, long seed) {
    final Orchestrator.Event[] events = Orchestrator.Event.values();
    all.forEach(Orchestrator::deploy);
    for (int i = 0; i < EVENTS; i++) {
      final int event =
          i == 0 ? (int) (seed % events.length) : site.random().nextInt(events.length);
      all.get(i % all.size()).play(events[event]);
    }
    if (all.size() == 1) {
      all.get(0).play(site.shuffled(List.of(SharedFault.values())).get(0));
    }
  }
}
