package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.lock.internal.AsyncEntry;
import io.cornerstone.recipes.lock.internal.AsyncLock;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Starts each kind of work in the same way, in a simulation or on real threads. */
enum WorkKind {
  JOB("job", "job"),
  PERIODIC_JOB("periodic-job", "job"),
  ITEM("queue", "queue"),
  ITEM_IN_ORDER("queue", "queue"),
  TIMER("timer", "timers"),
  PARTITION_TASK("partition", "partitions"),
  LEADER_TASK("leader", "election"),
  ONCE("once", "once"),
  LOCK("", ""),

  /** The lock of a method that returns a future, or of a coroutine. */
  ASYNC_LOCK("", "");

  static final String NAME = "work";

  private static final Schedule NEVER = Schedule.onDemand();

  /** The kind that an interceptor sees. */
  final String label;

  /** The kind that the meters see. */
  final String meter;

  /**
   * @param timeout applies to the kinds that have one
   * @param visibility is the visibility timeout of a queue, or zero
   */
  record Limits(Optional<Duration> timeout, Duration visibility) {
    static final Limits NONE = new Limits(Optional.empty(), Duration.ZERO);

    JobOptions ofJob() {
      return timeout
          .map(JobOptions.DEFAULT.withRetries(1, Duration.ZERO)::withTimeout)
          .orElse(JobOptions.DEFAULT);
    }

    QueueOptions ofQueue() {
      QueueOptions options = QueueOptions.DEFAULT.withVisibilityTimeout(visibility);
      return timeout.map(options::withTimeout).orElse(options);
    }
  }

  WorkKind(String label, String meter) {
    this.label = label;
    this.meter = meter;
  }

  boolean isLock() {
    return this == LOCK || this == ASYNC_LOCK;
  }

  boolean hasTimeout() {
    return isLock() || this == JOB || this == ITEM || this == ITEM_IN_ORDER || this == TIMER;
  }

  /** Whether the work has no end of its own, so that closing interrupts it without a grace. */
  boolean isEndless() {
    return this == ITEM_IN_ORDER || this == PARTITION_TASK || this == LEADER_TASK;
  }

  /** Starts the work. For {@code once} and the locks, this call runs it. */
  void start(Coordinator coordinator, Limits limits, App.Code work) throws Exception {
    switch (this) {
      case JOB -> coordinator.schedule(NAME, NEVER, limits.ofJob(), run -> work.run());
      case PERIODIC_JOB -> coordinator.runEvery(NAME, Duration.ofDays(1), hold -> work.run());
      case ITEM -> queue(coordinator, limits).onItem(1, item -> work.run());
      case ITEM_IN_ORDER ->
          coordinator.lead(
              "consumer", hold -> queue(coordinator, limits).handleInOrder(item -> work.run()));
      case TIMER -> timers(coordinator, limits).onDue(1, timer -> work.run());
      case PARTITION_TASK -> coordinator.partitions(NAME, 1, (partition, hold) -> work.run());
      case LEADER_TASK -> coordinator.lead(NAME, hold -> work.run());
      case ONCE -> coordinator.once(NAME, hold -> work.run());
      case LOCK -> lock(coordinator, limits).run(Duration.ofMinutes(2), hold -> work.run());
      case ASYNC_LOCK -> runLent(lock(coordinator, limits), work);
    }
  }

  /** Makes the work due, if it waits for that. */
  void trigger(Coordinator coordinator, Limits limits) throws InterruptedException {
    if (this == JOB) {
      coordinator.job(NAME).runNow();
    } else if (this == TIMER) {
      Instant now = Environment.of(coordinator.client()).clock().instant();
      timers(coordinator, limits).set("key", Schedule.at(now.minusSeconds(5)), "item");
    } else if (this == ITEM || this == ITEM_IN_ORDER) {
      queue(coordinator, limits).put("item");
    }
  }

  int deadLetters(Coordinator coordinator, Limits limits) throws InterruptedException {
    return this == TIMER
        ? timers(coordinator, limits).deadLetters("", "", 5).size()
        : queue(coordinator, limits).deadLetters(5).size();
  }

  private static CoordinatedQueue<String> queue(Coordinator coordinator, Limits limits) {
    return coordinator.queue(NAME, Codec.UTF8, limits.ofQueue());
  }

  private static CoordinatedTimers<String> timers(Coordinator coordinator, Limits limits) {
    return coordinator.timers(NAME, Codec.UTF8, limits.ofQueue());
  }

  private static CoordinatedAccess lock(Coordinator coordinator, Limits limits) {
    CoordinatedAccess lock = coordinator.lock(NAME);
    return limits.timeout().map(lock::withHoldTimeout).orElse(lock);
  }

  /** Does what the Spring starter does for a method that returns a future. */
  private static void runLent(CoordinatedAccess lock, App.Code work) throws Exception {
    AsyncLock access = LockAccess.get().withoutThread(lock);
    Client client = access.context().client();
    AsyncEntry entry = Blocking.get(client, access.enterAlone(Duration.ofMinutes(2))).orElseThrow();
    var _ = entry.begin(() -> {});
    Throwable thrown;
    try (Registration _ = entry.lendToThread()) {
      thrown = catchThrowable(work::run);
    }
    Throwable ofLock = Blocking.get(client, entry.leave(null)).orElse(null);
    boolean ownCounts =
        ofLock == null || (ofLock instanceof InterruptedException && thrown != null);
    if ((ownCounts ? thrown : ofLock) instanceof Exception failure) {
      throw failure;
    }
  }
}
