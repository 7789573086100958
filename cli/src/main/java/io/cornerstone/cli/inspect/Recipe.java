package io.cornerstone.cli.inspect;

import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.internal.layout.HolderRule;
import io.cornerstone.recipes.internal.layout.OnceRecord;
import io.cornerstone.recipes.internal.layout.PartitionFailures;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The state of one recipe at one revision. */
public sealed interface Recipe {
  RecipeId id();

  /** What it can be, the likeliest first. There are several if its keys do not tell. */
  List<RecipeKind> kinds();

  /** The sessions that take part, oldest first. */
  List<Participant> participants();

  /** False if it has more keys than were read, so that participants can be missing. */
  default boolean isComplete() {
    return true;
  }

  long revision();

  /** Whether an operator should look at it. */
  default boolean needsAttention() {
    return false;
  }

  /** How late the work of a queue or of timers is. Other recipes have no such work. */
  default Progress progress() {
    return Progress.NONE;
  }

  /** Those that hold the lock or a permit, lead, or have taken an item. */
  default List<Participant> holders() {
    return participants().stream().filter(one -> one.role() == Participant.Role.HOLDER).toList();
  }

  /** Those that wait, in their order. */
  default List<Participant> waiters() {
    return participants().stream().filter(one -> one.role() == Participant.Role.WAITER).toList();
  }

  /**
   * A lock, read-write lock, semaphore, election, group, service or double barrier.
   *
   * @param permits of a semaphore: the highest number of its contenders; 0 for the others
   */
  record Line(
      RecipeId id,
      List<RecipeKind> kinds,
      List<Participant> participants,
      int permits,
      boolean isComplete,
      long revision)
      implements Recipe {
    /**
     * The highest number of the waiters, if it is below {@link #permits}. After a change at run
     * time, the waiters have the new number, and the holders the old one.
     */
    public Optional<Integer> lowerPermitsOfWaiters() {
      return waiters().stream()
          .flatMap(waiter -> HolderRule.permitsOf(waiter.key()).stream())
          .max(Integer::compare)
          .filter(highest -> highest < permits);
    }
  }

  /**
   * A work queue.
   *
   * @param waiting items that can be taken, including the delayed ones that are due
   * @param oldest of the items that wait or are in flight
   * @param nextRetry the first of the delayed items that has failed
   */
  record Queue(
      RecipeId id,
      long waiting,
      long inFlight,
      long delayed,
      long dead,
      Optional<Item> oldest,
      Optional<Retry> nextRetry,
      Progress progress,
      List<Participant> participants,
      boolean isComplete,
      long revision)
      implements Recipe {
    @Override
    public List<RecipeKind> kinds() {
      return List.of(RecipeKind.QUEUE);
    }

    @Override
    public boolean needsAttention() {
      return dead > 0 || lacksConsumer() || !progress.problems().isEmpty();
    }

    /** Whether items wait, and no process takes any or waits for one. */
    public boolean lacksConsumer() {
      return waiting + delayed > 0
          && isComplete
          && participants.stream().allMatch(one -> one.mode().equals("producer"));
    }
  }

  /**
   * The timers with one name. Its participants are the handlers, and its holders their runs.
   *
   * @param due timers whose time has come, and that no handler has taken
   * @param dead timers that have a dead letter
   * @param paused timers that are paused
   * @param next the first time that a timer waits for
   */
  record Timers(
      RecipeId id,
      long count,
      long due,
      long dead,
      long paused,
      Optional<Instant> next,
      Progress progress,
      List<Participant> participants,
      long revision)
      implements Recipe {
    @Override
    public List<RecipeKind> kinds() {
      return List.of(RecipeKind.TIMERS);
    }

    public boolean lacksHandler() {
      return participants.isEmpty() && (due > 0 || next.isPresent());
    }

    @Override
    public boolean needsAttention() {
      return dead > 0 || (due > 0 && lacksHandler()) || !progress.problems().isEmpty();
    }
  }

  /** An item of a queue that waits for its next delivery after a failure. */
  record Retry(Instant dueAt, StoredFailure failure) {}

  /**
   * A scheduled job. It has a participant for each instance, and a holder while it runs.
   *
   * @param history newest first; in a list it ends with the last run
   */
  record Job(
      RecipeId id,
      JobView view,
      JobCondition condition,
      List<HistoryLine> history,
      List<Participant> participants,
      long revision)
      implements Recipe {
    @Override
    public List<RecipeKind> kinds() {
      return List.of(RecipeKind.JOB);
    }

    /** The last run, unless that has succeeded, or has ended because it was stopped. */
    public Optional<HistoryLine> failure() {
      return Jobs.lastRun(history)
          .filter(line -> line.outcome() != JobRecord.Outcome.SUCCEEDED)
          .filter(line -> !line.isStopped() || line.isGivenUp());
    }

    /** The start of the run that has the job now. */
    public Optional<Instant> runningSince() {
      return Jobs.runningSince(view, history);
    }

    /** Whether the work of a line has not returned, so that the line's end is not final. */
    public boolean isStillRunning(HistoryLine line) {
      return view.isStuck() && Jobs.lastRun(history).equals(Optional.of(line));
    }

    /** The zone in which its times match its schedule. */
    public ZoneId zone() {
      return ScheduleText.zone(view.schedule());
    }

    @Override
    public boolean needsAttention() {
      return condition.isProblem() || (view.runningOn().isPresent() && failure().isPresent());
    }
  }

  /**
   * Work that instances share out.
   *
   * @param count the number of partitions that is in force; 0 while no instance takes part
   * @param shares the members, oldest first, and then the owners that have left
   * @param unowned the partitions without an owner
   */
  record Partitions(
      RecipeId id,
      int count,
      List<Share> shares,
      List<Integer> unowned,
      long checkpoints,
      long revision)
      implements Recipe {
    @Override
    public List<RecipeKind> kinds() {
      return List.of(RecipeKind.PARTITIONS);
    }

    @Override
    public List<Participant> participants() {
      return shares.stream().map(Share::participant).toList();
    }

    /** The partitions whose tasks fail, ascending. */
    public List<Integer> failing() {
      return shares.stream().flatMap(one -> one.failures().partitions().stream()).sorted().toList();
    }

    @Override
    public boolean needsAttention() {
      return shares.isEmpty() || !failing().isEmpty();
    }
  }

  /**
   * What one instance has of the partitions.
   *
   * @param count the number of partitions in its code; 0 if that is not known
   * @param target how many it should own
   * @param isLeaving whether it is no member any more
   * @param failures among those that it owns
   */
  record Share(
      Participant participant,
      int count,
      List<Integer> owned,
      int target,
      boolean isLeaving,
      PartitionFailures failures) {}

  /**
   * A rate limiter.
   *
   * @param available its free permits when it was read; negative if they are reserved ahead
   */
  record Limiter(RecipeId id, Rate rate, long available, Instant usedAt, long revision)
      implements Recipe {
    @Override
    public List<RecipeKind> kinds() {
      return List.of(RecipeKind.RATE_LIMITER);
    }

    @Override
    public List<Participant> participants() {
      return List.of();
    }
  }

  /** Work that runs once. Its holder runs it now. */
  record Once(
      RecipeId id, Optional<OnceRecord> completion, List<Participant> participants, long revision)
      implements Recipe {
    @Override
    public List<RecipeKind> kinds() {
      return List.of(RecipeKind.ONCE);
    }
  }

  /**
   * An item of a queue.
   *
   * @param putAt by the clock of its producer; empty if that did not record it
   */
  record Item(String id, long deliveries, Optional<Instant> putAt) {}
}
