package io.cornerstone.recipes.partition.internal;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.CallbackTerm;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Runs the code of the user for each partition that this instance owns, and again when it has ended
 * while the partition is still owned. Thread-safe.
 *
 * <p>A pause precedes each further run. It doubles while runs fail, from about 1 s to 30 s. It
 * starts at 1 s again after a run that has not failed, or has lasted longer than the longest pause.
 */
public final class PartitionWork {
  private static final Log LOG = Log.of(PartitionWork.class);

  /**
   * The shortest pause between two runs. It keeps a task that ends at once from running in a tight
   * loop.
   */
  private static final Duration PAUSE_FIRST = Duration.ofSeconds(1);

  /**
   * The longest pause between two runs. It trades the load of a task that keeps failing against the
   * time for which a partition rests after the cause is gone.
   */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  /**
   * A run that lasts this long before it fails is taken to have worked for a while. Without this
   * limit, one failure after a day would show the partition as failing for another day.
   */
  private static final Duration SLOW_FAILURE_MAX = Duration.ofMinutes(5);

  private final Lifecycle lifecycle;
  private final String name;
  private final Environment environment;
  private final Function<Runs, CompletableFuture<WorkEnd>> run;

  /**
   * The number of threads has no limit, because a stop that waited for a thread would be too late.
   */
  private final Tasks tasks;

  /**
   * Keeps the back-off of each partition that the user has released. Such a partition usually comes
   * back at once, and must not restart in a tight loop.
   */
  private final Map<Integer, Backoff> pausesAfterRelease = new ConcurrentHashMap<>();

  /** Code of the user. */
  public interface Code {
    void run(OwnedPartition partition) throws Exception;
  }

  private PartitionWork(
      Context context, String name, Tasks tasks, Function<Runs, CompletableFuture<WorkEnd>> run) {
    this.lifecycle = context.lifecycle();
    this.name = name;
    this.environment = Environment.of(context.client());
    this.run = run;
    this.tasks = tasks;
  }

  /** Creates work in which each run is a task on a thread of its own. */
  public static PartitionWork ofTask(Context context, String name, Code task) {
    return new PartitionWork(context, name, context.runner().tasks(), runs -> runs.start(task));
  }

  /** Creates work in which each run lasts from one callback to the other. */
  public static PartitionWork ofCallbacks(
      Context context, String name, Code onAssigned, Code onRevoked) {
    return new PartitionWork(
        context,
        name,
        context.runner().supervisingTasks(),
        runs -> runs.startTerm(onAssigned, onRevoked));
  }

  /** Whether the calling thread runs a task or a callback of these partitions. */
  boolean includesCaller() {
    return tasks.includesCaller();
  }

  void start(OwnedPartition partition) {
    Backoff before = pausesAfterRelease.remove(partition.partition());
    Runs runs =
        new Runs(
            partition, before != null ? before : new Backoff(environment, PAUSE_FIRST, PAUSE_MAX));
    var _ =
        partition
            .stopped()
            .thenRun(() -> {
              runs.timer.close();
              runs.closing.close();
              if (partition.isReleasedByUser()) {
                pausesAfterRelease.put(partition.partition(), runs.pauses);
              }
            });
    if (before == null) {
      runs.next();
    } else {
      runs.pause(before.next());
    }
  }

  /** Starts the runs under one hold, one after the other. */
  private final class Runs {
    private final OwnedPartition partition;
    private final Backoff pauses;
    private final Slot timer = new Slot();
    private final Slot closing = new Slot();
    private int attempts;

    Runs(OwnedPartition partition, Backoff pauses) {
      this.pauses = pauses;
      this.partition = partition;
    }

    void next() {
      closing.put(() -> {});
      // Work that starts now would soon be interrupted, so the runs check again after a moment.
      if (!partition.isSafe()) {
        pause(Duration.ofMillis(100));
        return;
      }
      long startNanos = environment.nanos();
      attempts++;
      var _ =
          run.apply(this)
              .thenAccept(end -> {
                boolean hasFailed = end instanceof WorkEnd.Failed;
                if (!hasFailed || environment.nanos() - startNanos > PAUSE_MAX.toNanos()) {
                  pauses.reset();
                }
                Duration pause = pauses.next();
                log(end, pause);
                if (end instanceof WorkEnd.Failed failed) {
                  report(
                      failed.failure(), Duration.ofNanos(environment.nanos() - startNanos), pause);
                }
                pause(pause);
              });
    }

    /**
     * Reports a failure. The partition has recovered only when its next run has lasted longer than
     * this one, by {@link #PAUSE_MAX}. A task that fails slowly would otherwise seem to recover
     * each time. So after a run that fails after two minutes, the next one must last two and a
     * half. After a run of at least {@link #SLOW_FAILURE_MAX}, 30 s are enough.
     */
    private void report(Throwable failure, Duration lasted, Duration pause) {
      Duration trial = lasted.compareTo(SLOW_FAILURE_MAX) < 0 ? lasted.plus(PAUSE_MAX) : PAUSE_MAX;
      partition.reportFailure(failure, pause.plus(trial));
    }

    /** Starts a task, which is interrupted when the hold ends or becomes uncertain. */
    CompletableFuture<WorkEnd> start(Code code) {
      return tasks.start(tasks.create(id()), partition, () -> code.run(partition));
    }

    CompletableFuture<WorkEnd> startTerm(Code onAssigned, Code onRevoked) {
      return CallbackTerm.of(tasks, id())
          .start(
              partition,
              () -> partition.runCallback(onAssigned),
              () -> partition.runCallback(onRevoked));
    }

    private WorkId id() {
      String number = Integer.toString(partition.partition());
      return new WorkId(WorkId.Kind.PARTITION, name, number, attempts);
    }

    private void log(WorkEnd end, Duration pause) {
      switch (end) {
        case WorkEnd.Returned(), WorkEnd.Postponed _ -> {}
        case WorkEnd.Failed(var failure, var context, _) ->
            context.run(() -> logFailure(failure, pause));
        case WorkEnd.CutOff cutOff -> logCutOff(cutOff);
      }
    }

    private void logCutOff(WorkEnd.CutOff cutOff) {
      if (cutOff.fault().isPresent()) {
        if (tasks.isClosing()) {
          LOG.info(
              "partition {} of {} has thrown during the shutdown: {}",
              partition.partition(),
              name,
              Failures.describe(cutOff.fault().get()));
        } else {
          LogContext.ofThisThread().run(() -> logFailedStop(cutOff.fault().get()));
        }
      } else if (cutOff.cause() != WorkEnd.Cause.INTERRUPTED
          && !partition.isEnding()
          && !tasks.isClosing()) {
        LOG.info("partition {} of {} pauses: its hold is not certain", partition.partition(), name);
      }
    }

    private void logFailure(Throwable failure, Duration pause) {
      if (partition.isEnding()) {
        logFailedStop(failure);
      } else {
        LOG.error(
            "partition {} of {} failed, and starts again in {}",
            partition.partition(),
            name,
            Durations.text(Duration.ofMillis(pause.toMillis())),
            failure);
      }
    }

    private void logFailedStop(Throwable failure) {
      LOG.warn("partition {} of {} failed while it stopped", partition.partition(), name, failure);
    }

    private void pause(Duration pause) {
      // A closing instance starts no further run, so another instance must take the partition.
      closing.put(lifecycle.whenClosing(partition::giveUp));
      if (!partition.isEnding()) {
        timer.put(environment.after(pause, this::next));
      }
    }
  }
}
