package io.cornerstone.manual;

import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.ShardedCounter;

/** The code of {@code docs/recipes/counters.md}. */
@SuppressWarnings("UnusedVariable")
abstract class CountersPage extends Surroundings {
  void example() throws Exception {
    long visits = new Counter(client, "counters/visits").increment().join();
    ShardedCounter orders = new ShardedCounter(client, "counters/orders", 16);
    long number = orders.increment().join();
  }
}
