package io.cornerstone.recipes.schedule;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** A simulated process with a coordinator. */
public record Instance(SimulatedProcess process, Coordinator coordinator) {
  public static Instance start(World world, SimulatedCluster cluster, String name) {
    return start(world, cluster, CoordinatorOptions.DEFAULT.withInstanceName(name));
  }

  public static Instance start(World world, SimulatedCluster cluster, CoordinatorOptions options) {
    SimulatedProcess process = world.process(options.instanceName());
    return new Instance(process, Coordinator.of(process.connect(cluster), options));
  }

  public String name() {
    return process.name();
  }

  public Instant now() {
    return process.clock().instant();
  }

  public Instance setClock(String time) {
    process.jumpClock(Duration.between(now(), Instant.parse(time)));
    return this;
  }

  public void sleep(Duration time) throws InterruptedException {
    Deadline.after(time, coordinator.client()).await(new CompletableFuture<>());
  }

  public void sleepUninterruptibly(Duration time) {
    Deadline.after(time, coordinator.client()).awaitUninterruptibly(new CompletableFuture<>());
    Thread.interrupted();
  }

  /** Closes the coordinator and ends the process, as on SIGTERM. */
  public CompletableFuture<Void> terminate() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Environment.of(coordinator.client())
        .startThread(
            "close",
            () -> {
              coordinator.close();
              process.kill();
              ended.complete(null);
            });
    return ended;
  }
}
