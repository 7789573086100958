package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Instances that share partitions, with a thread for each. A change is complete when the tasks of
 * all partitions run, in even shares.
 */
final class PartitionLoad implements AutoCloseable {
  private static final Duration TTL = Duration.ofSeconds(4);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
  private static final int WAIT_SECONDS_MAX = 60;

  private final String endpoint;
  private final int count;
  private final Deque<Instance> instances = new ArrayDeque<>();

  private record Instance(Coordinator coordinator, AtomicInteger tasks) {}

  /**
   * @param killSeconds from the end of the TTL
   */
  record Round(double leaveSeconds, double joinSeconds, double killSeconds) {}

  PartitionLoad(String endpoint, int count, int instanceCount) {
    this.endpoint = endpoint;
    this.count = count;
    for (int i = 0; i < instanceCount; i++) {
      var _ = join();
    }
  }

  /** Ends with as many instances as it begins with. */
  Round round() {
    double leave = leave();
    double join = join();
    double kill = kill();
    return new Round(leave, Math.max(join, join()), kill);
  }

  private double join() {
    Coordinator coordinator =
        Coordinator.connect(
            ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)),
            CoordinatorOptions.DEFAULT.withSessionTtl(TTL));
    AtomicInteger tasks = new AtomicInteger();
    instances.add(new Instance(coordinator, tasks));
    await(() -> coordinator.sessions().current().isPresent());
    Stopwatch time = Stopwatch.start();
    coordinator.partitions(
        "bench",
        count,
        (partition, hold) -> {
          tasks.incrementAndGet();
          try {
            new CountDownLatch(1).await();
          } finally {
            tasks.decrementAndGet();
          }
        });
    await(this::isEven);
    return time.seconds();
  }

  private double leave() {
    Stopwatch time = Stopwatch.start();
    instances.remove().coordinator().close();
    await(this::isEven);
    return time.seconds();
  }

  /** The worst case: the instance stops just after a renewal, and releases nothing. */
  private double kill() {
    Coordinator victim = instances.remove().coordinator();
    LeaseId lease = victim.sessions().current().orElseThrow().leaseId();
    victim.sessions().detach();
    victim.client().close();
    instances.element().coordinator().client().leases().keepAliveOnce(lease).join();
    Stopwatch time = Stopwatch.start();
    await(this::isEven);
    return time.seconds() - TTL.toSeconds();
  }

  private boolean isEven() {
    IntSummaryStatistics shares =
        instances.stream().mapToInt(instance -> instance.tasks().get()).summaryStatistics();
    return shares.getSum() == count && shares.getMax() - shares.getMin() <= 1;
  }

  private static void await(BooleanSupplier condition) {
    Stopwatch time = Stopwatch.start();
    while (!condition.getAsBoolean()) {
      if (time.seconds() > WAIT_SECONDS_MAX) {
        throw new IllegalStateException("the instances have not settled within a minute");
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  @Override
  public void close() {
    instances.parallelStream().forEach(instance -> instance.coordinator().close());
  }
}
