package io.cornerstone.manual;

import io.cornerstone.recipes.CoordinatedBarrier;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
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
}
