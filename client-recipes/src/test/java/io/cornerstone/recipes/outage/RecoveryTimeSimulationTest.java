package io.cornerstone.recipes.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A table with a row for each {@link Feature} and a column for each {@link Outage}. In each cell,
 * the feature works again within three seconds of the first write of a new client.
 */
class RecoveryTimeSimulationTest {
  private static final Duration PROMISE = Duration.ofSeconds(3);
  private static final Duration LAST_SECONDS = Duration.ofSeconds(3);

  static Stream<Arguments> columns() {
    return Stream.of(5, 60, 600)
        .flatMap(seconds -> Stream.of(Outage.values()).map(one -> Arguments.of(one, seconds)));
  }

  @ParameterizedTest
  @MethodSource("columns")
  void eachFeatureWorksWithinThreeSeconds(Outage outage, int seconds) {
    Simulation.run(1, world -> new Run(world).check(outage, Duration.ofSeconds(seconds)));
  }

  private static final class Run {
    private final World world;
    private final SimulatedCluster cluster;
    private final Map<Feature, Application> apps = new EnumMap<>(Feature.class);

    Run(World world) {
      this.world = world;
      this.cluster = world.cluster(3);
    }

    void check(Outage outage, Duration length) {
      if (outage != Outage.DOWN_AT_THE_START) {
        startApplications();
        passAtLeast(Duration.ofSeconds(3));
      }
      outage.begin(world, cluster, apps.values().stream().map(app -> app.process).toList());
      if (outage == Outage.DOWN_AT_THE_START) {
        startApplications();
      }
      passAtLeast(length.minus(LAST_SECONDS));
      apps.values().forEach(Application::outageEndsSoon);
      world.advance(LAST_SECONDS);

      world.heal();
      apps.values().forEach(Application::outageHasEnded);
      Coordinator peer = Coordinator.of(firstWriter());
      Duration firstWrite = world.elapsed();
      apps.values().forEach(app -> app.peerHasWritten(peer));
      world.await(
          "each feature works", () -> apps.values().stream().allMatch(Application::hasWorked));

      Map<Feature, Duration> delays = new EnumMap<>(Feature.class);
      apps.forEach((feature, app) -> delays.put(feature, app.workedAt().minus(firstWrite)));
      System.out.printf("%s for %s: %s%n", outage, length, delays);
      delays.values().removeIf(delay -> delay.compareTo(PROMISE) <= 0);
      assertThat(delays).as("the late features").isEmpty();
    }

    private void startApplications() {
      for (Feature feature : Feature.values()) {
        Application app = new Application(world, cluster, "use-" + (100 + feature.ordinal()));
        apps.put(feature, app);
        feature.start(app);
      }
    }

    /** Adds up to a tenth, so that the seeds meet the pauses of the instances at any point. */
    private void passAtLeast(Duration time) {
      world.advance(time.plusMillis(world.random().nextLong(time.toMillis() / 10)));
    }

    /** Starts a new client every 100 ms, since the earlier ones pause after their failures. */
    private Client firstWriter() {
      SimulatedProcess newcomer = world.process("newcomer");
      CompletableFuture<Client> first = new CompletableFuture<>();
      for (int step = 0; step < 3_000 && !first.isDone(); step++) {
        if (step % 10 == 0) {
          Client client = newcomer.connect(cluster);
          var _ = client.kv().put("probe", "").thenRun(() -> first.complete(client));
        }
        world.advance(Duration.ofMillis(10));
      }
      assertThat(first).as("a new client can write").isDone();
      return first.join();
    }
  }
}
