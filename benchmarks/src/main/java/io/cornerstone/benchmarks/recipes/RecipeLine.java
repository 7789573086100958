package io.cornerstone.benchmarks.recipes;

import java.util.Locale;

/** A line of the table of {@link RecipeComparison}. */
enum RecipeLine {
  LOCK_1("fair lock, 1 contender"),
  LOCK_8("fair lock, 8 contenders"),
  LOCK_64("fair lock, 64 contenders"),
  LOCK_THREADS("lock, 4 clients with 8 threads each"),
  ORDERS("a lock for each order, 1 thread"),
  ORDERS_THREADS("a lock for each order, 64 threads"),
  SEMAPHORE("semaphore, 16 contenders for 4 permits"),
  COUNTER("counter in one key, 8 clients"),
  SHARDED("sharded counter, 8 clients"),
  SHARDED_THREADS("sharded counter, 8 clients with 8 threads each"),
  QUEUE("queue, put, take and ack by 8 clients"),
  CONSUMERS_16("queue, 8 producers and 16 waiting consumers"),
  CONSUMERS_100("queue, 8 producers and 100 waiting consumers"),
  DRAIN("queue, drained in batches by 8 clients"),
  ELECTION("election, from the end of a leader to the next"),
  CACHE("cache changes, 100 nodes to 100 clients");

  private final String title;

  RecipeLine(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** The name on the command line. */
  String argument() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
