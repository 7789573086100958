package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.IdGenerator;
import io.cornerstone.recipes.sync.ShardedCounter;
import io.cornerstone.recipes.sync.SharedValue;

/** The code of {@code docs/recipes/counters.md}. */
@SuppressWarnings("UnusedVariable")
abstract class CountersPage extends Surroundings {
  void withCoordinator() throws Exception {
    long visits = coordinator.counter("counters/visits").increment();
    long number = coordinator.shardedCounter("counters/orders", 16).increment();
    coordinator.counter("counters/visits").set(0);
  }

  void example() throws Exception {
    long visits = new Counter(client, "counters/visits").increment().join();
    ShardedCounter orders = new ShardedCounter(client, "counters/orders", 16);
    long number = orders.increment().join();
  }

  void idsAndValues() throws Exception {
    IdGenerator invoices = new IdGenerator(client, "ids/invoices", 100); // Blocks of 100.
    use(invoices.next().join());

    SharedValue<Long> peak = new SharedValue<>(client, "values/peak", Codec.DECIMAL);
    long highest = peak.update(old -> Math.max(old.orElse(0L), 42)).join();
  }
}
