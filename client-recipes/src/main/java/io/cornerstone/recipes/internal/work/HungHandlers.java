package io.cornerstone.recipes.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes the handlers of one worker visible that hang. Thread-safe.
 *
 * <p>With a timeout, a handler hangs if it still runs a moment after that timeout. It is then
 * logged, and marked as stuck in the cluster.
 *
 * <p>Without a timeout, a long run may be healthy. So it is only logged, and only if other work
 * waits for it. One timer checks all handlers of the worker, so a short run starts no timer.
 * Handlers of earlier workers of the series use up the same concurrency, so they count too. Only
 * the newest worker with a handler then sees that none is free, so the warning comes once.
 */
public final class HungHandlers implements Registration {
  private static final Log LOG = Log.of(HungHandlers.class);

  /** A handler that obeys its interrupt has ended after this time. */
  private static final Duration STOP_TIME = Duration.ofSeconds(1);

  /** Without a timeout, a run is long after this time. It is also the period of the checks. */
  private static final Duration LONG_RUN = Duration.ofSeconds(30);

  private static final Duration WARNING_PAUSE = Duration.ofMinutes(10);

  private final SessionKeeper sessions;
  private final QueueKeys layout;
  private final Client client;
  private final Environment environment;
  private final WorkerSeries series;
  private final boolean hasTimeout;
  private final Supplier<CompletableFuture<Long>> countWaiting;
  private final Slot timer = new Slot();

  @GuardedBy("this")
  private final Set<Run> running = new LinkedHashSet<>(); // The oldest run is the first.

  @GuardedBy("this")
  private boolean isChecking;

  /** A handler that has no timeout. Two runs are never equal. */
  private final class Run implements Registration {
    final Task task;
    final QueueHold item;
    final Predicate<Duration> delaysNextRun;
    final long startNanos = environment.nanos();

    Run(Task task, QueueHold item, Predicate<Duration> delaysNextRun) {
      this.task = task;
      this.item = item;
      this.delaysNextRun = delaysNextRun;
    }

    Duration age() {
      return Duration.ofNanos(environment.nanos() - startNanos);
    }

    @Override
    public void close() {
      synchronized (HungHandlers.this) {
        running.remove(this);
      }
    }
  }

  /**
   * @param countWaiting reads how many items are due and not taken
   */
  public HungHandlers(
      SessionKeeper sessions,
      QueueKeys layout,
      WorkerSeries series,
      boolean hasTimeout,
      Supplier<CompletableFuture<Long>> countWaiting) {
    this.sessions = sessions;
    this.layout = layout;
    this.client = sessions.client();
    this.environment = Environment.of(client);
    this.series = series;
    this.hasTimeout = hasTimeout;
    this.countWaiting = countWaiting;
  }

  /**
   * Follows a task that is about to start, until the result is closed.
   *
   * @param delaysNextRun whether the item recurs, and its next run is late by at least a duration
   */
  public Registration follow(Task task, QueueHold item, Predicate<Duration> delaysNextRun) {
    if (hasTimeout) {
      return followTimeout(task, item);
    }
    Run run = new Run(task, item, delaysNextRun);
    synchronized (this) {
      running.add(run);
      if (!isChecking) {
        isChecking = true;
        checkAfter(LONG_RUN);
      }
    }
    return run;
  }

  private Registration followTimeout(Task task, QueueHold item) {
    Slot delay = new Slot();
    Slot mark = new Slot();
    var _ =
        task.timedOut()
            .thenRun(() -> {
              Instant at = JobClock.now(client);
              delay.put(task.afterUserTime(STOP_TIME, () -> markIfStuck(task, item, at, mark)));
            });
    return () -> {
      delay.close();
      mark.close();
    };
  }

  private void markIfStuck(Task task, QueueHold item, Instant timedOutAt, Slot mark) {
    Optional<Throwable> stack = task.stack();
    if (stack.isPresent()) {
      LOG.warn(
          "a handler of {} still runs after its timeout, and is stuck until it returns: {}",
          task.id(),
          describe(item),
          stack.get());
      String id = item.itemId();
      Bytes key = layout.stuck(id, item.fencingToken());
      int attempt = task.id().attempt();
      mark.put(
          StuckMark.keep(sessions, key, worker -> new StuckRun(id, worker, timedOutAt, attempt)));
    }
  }

  private static String describe(QueueHold item) {
    return TimerKeys.keyOf(item.itemId()).map(key -> "key=" + key).orElse("item=" + item.itemId());
  }

  private void checkAfter(Duration delay) {
    timer.put(environment.after(delay, this::check));
  }

  private void check() {
    synchronized (this) {
      isChecking = !running.isEmpty();
      if (!isChecking) {
        return;
      }
    }
    Stream<HungHandlers> earlier =
        series.unfinished().stream().map(Lanes::hung).takeWhile(other -> other != this);
    List<Run> longRuns =
        Stream.concat(earlier, Stream.of(this)).flatMap(one -> one.longRuns().stream()).toList();
    Optional<Run> recurring =
        longRuns.stream().filter(run -> run.delaysNextRun.test(LONG_RUN)).findFirst();
    if (recurring.isPresent()) {
      warn(recurring.get(), "the next run of its timer is overdue");
    } else if (longRuns.size() < series.concurrency()) {
      checkAfter(LONG_RUN);
    } else {
      var _ =
          countWaiting
              .get()
              .whenComplete(
                  (waiting, failure) -> counted(longRuns.get(0), failure == null ? waiting : 0));
    }
  }

  private synchronized List<Run> longRuns() {
    return running.stream().filter(run -> run.age().compareTo(LONG_RUN) >= 0).toList();
  }

  private void counted(Run oldest, long waiting) {
    if (waiting > 0) {
      warn(oldest, "no handler of this worker is free for the backlog: waiting=" + waiting);
    } else {
      checkAfter(LONG_RUN);
    }
  }

  private void warn(Run run, String harm) {
    Optional<Throwable> stack = run.task.stack(); // It is empty if only the acknowledgement waits.
    if (stack.isPresent()) {
      LOG.warn(
          "a handler of {} may hang: it has run for {} with {}, and {}. QueueOptions.withTimeout, or"
              + " the timeout of a Spring listener, limits a run and ends this warning",
          run.task.id(),
          Durations.text(run.age().truncatedTo(ChronoUnit.SECONDS)),
          describe(run.item),
          harm,
          stack.get());
    }
    checkAfter(stack.isPresent() ? WARNING_PAUSE : LONG_RUN);
  }

  /** Ends the checks. */
  @Override
  public void close() {
    timer.close();
  }
}
