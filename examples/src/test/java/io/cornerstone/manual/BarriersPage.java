package io.cornerstone.manual;

import io.cornerstone.recipes.CoordinatedBarrier;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.recipes.sync.CountDown;
import java.time.Duration;

/** The code of {@code docs/recipes/barriers.md}. */
@SuppressWarnings("UnusedVariable")
abstract class BarriersPage extends Surroundings {
  void withCoordinator() throws Exception {
    CoordinatedBarrier migration = coordinator.barrier("barriers/migration");
    migration.raise(); // In the instance that migrates.
    compute();
    migration.lower();

    migration.await(Duration.ofMinutes(10)); // In the other instances.
  }

  void doubleBarrierWithCoordinator() throws Exception {
    CoordinatedDoubleBarrier step = coordinator.doubleBarrier("barriers/step", 3);
    step.run(Duration.ofMinutes(1), () -> compute()); // All three start and end together.
  }

  void barrierAndCountDown() throws Exception {
    Barrier migration = new Barrier(client, "barriers/migration");
    migration.raise(session).join(); // Falls if this process dies.
    compute();
    migration.lower().join();
    migration.await().join(); // In the other processes.

    CountDown parts = new CountDown(client, "barriers/parts");
    parts.start(1).join();
    parts.countDown().join(); // In the process that has finished a part.
    parts.await().join();
  }
}
