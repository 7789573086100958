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
  READ_WRITE_8("read-write lock, 8 contenders"),
  READ_WRITE_80("read-write lock, 80 contenders"),
  SEMAPHORE_8("semaphore, 8 contenders for 4 permits"),
  SEMAPHORE_80("semaphore, 80 contenders for 4 permits"),
  LOCKS_3("3 locks at once"),
  LOCKS_30("30 locks at once"),
  BARRIER_4("double barrier, a round of 4 members"),
  BARRIER_40("double barrier, a round of 40 members"),
  COUNTER("counter in one key, 8 clients"),
  SHARDED("sharded counter, 8 clients"),
  SHARDED_THREADS("sharded counter, 8 clients with 8 threads each"),
  QUEUE("queue, put, take and ack by 8 clients"),
  CONSUMERS_16("queue, 8 producers and 16 waiting consumers"),
  CONSUMERS_100("queue, 8 producers and 100 waiting consumers"),
  DRAIN("queue, drained in batches by 8 clients"),
  ELECTION("election, from the end of a leader to the next"),
  GROUP_300("group of 300: joins, and one change"),
  GROUP_3000("group of 3,000: joins, and one change"),
  SERVICE_300("service of 300: registrations, and one change"),
  SERVICE_3000("service of 3,000: registrations, and one change"),
  CONFIG_5("configuration, a change to 5 clients"),
  CONFIG_50("configuration, a change to 50 clients"),
  CACHE_1000("cache of 1,000: loaded keys, and one change"),
  CACHE_10000("cache of 10,000: loaded keys, and one change"),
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
