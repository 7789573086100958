package io.cornerstone.recipes.fleet;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.ExactLinks;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Traffic;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Simulated processes at a round trip of 2 ms from one member. Their traffic is counted. */
final class Fleet {
  final World world;
  final SimulatedCluster cluster;
  final Traffic traffic = new Traffic();

  /** Puts items, sets timers and so on, and does none of the work. */
  final Coordinator user;

  private final List<SimulatedProcess> processes = new ArrayList<>();

  record Instance(SimulatedProcess process, Client client) {}

  Fleet(World world) {
    this.world = world;
    this.cluster = world.cluster(1);
    cluster.awaitReady();
    this.user = Coordinator.of(start().client());
  }

  Instance start() {
    SimulatedProcess process = world.process("instance-" + processes.size());
    processes.add(process);
    ExactLinks.setRoundTrip(world, process, Duration.ofMillis(2));
    return new Instance(process, traffic.connect(world, process, cluster));
  }

  /** Simulated clocks drift by up to 1 %, which would make consumers early or late. */
  void setClocks() {
    for (SimulatedProcess process : processes) {
      if (process.isRunning()) {
        process.jumpClock(Duration.between(process.clock().instant(), now()));
      }
    }
  }

  /** The time of the user's clock. */
  Instant now() {
    return Environment.of(user.client()).clock().instant();
  }

  long millis() {
    return world.elapsed().toMillis();
  }

  void advance(long millis) {
    world.advance(Duration.ofMillis(millis));
  }

  /** Blocks a handler or a task. */
  static void sleep(Client client, long millis) throws InterruptedException {
    Environment.of(client).await(new CompletableFuture<>(), Duration.ofMillis(millis).toNanos());
  }
}
