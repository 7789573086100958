package io.cornerstone.manual;

import io.cornerstone.recipes.sync.DoubleBarrier;

/** The code of {@code docs/recipes/barriers.md}. */
@SuppressWarnings("UnusedVariable")
abstract class BarriersPage extends Surroundings {
  void example() throws Exception {
    DoubleBarrier step = new DoubleBarrier(session, "barriers/step", 3);
    step.enter().join();
    compute();
    step.leave().join();
  }
}
