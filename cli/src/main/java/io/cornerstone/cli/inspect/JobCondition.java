package io.cornerstone.cli.inspect;

import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a job does now, or why it does nothing. Pure. */
public enum JobCondition {
  RUNNING(false, ""),
  OVERRUNNING(
      true,
      "Its run has lasted beyond its next time, which waits. If it hangs, stop it; a timeout in JobOptions would do that."),
  STOPPING(
      false, "Its run has timed out or was stopped. The job continues when the work has returned."),
  STUCK(
      true,
      "Its run has timed out or was stopped, but the work has not returned. No other run starts until it does. The log of its instance has the stack. Restart that instance, or give the run up."),
  PAUSED(false, "It starts no due time until it is resumed."),
  NO_INSTANCE(
      true,
      "No running instance has this job. Start one, or delete the job if it was removed from the code."),
  UNUSED(
      false,
      "No instance has run it for over two weeks, so it was probably renamed or removed. Its state and history stay until it is deleted."),
  CUT_OFF(
      true, "Its instance ended or lost its session during a run. Another instance takes over."),
  RETRYING(true, "An attempt has not succeeded, and the next one is planned."),
  OVERDUE(
      true,
      "Its time has passed. Its instances may run their maximum of jobs, be suspended, or have a slow clock."),
  REQUESTED(false, "A run was requested, and no instance has started it yet."),
  STOPPED(false, "Its last run was stopped on request, and is not repeated."),
  GIVEN_UP(
      true,
      "Its last run was given up. That work may still run on its instance, until it returns or the instance is restarted."),
  FAILED(true, "Its last run has not succeeded."),
  MISSED(true, "Its last due time did not run. The history says why."),
  NEVER_DUE(true, "Its schedule has no further time, or its state cannot be read."),
  SCHEDULED(false, "");

  /** Allows for clocks that differ, and for the time in which a session ends. */
  private static final Duration LATENESS_MAX = Duration.ofSeconds(30);

  /** How long work may take to return after its interrupt, before it is called stuck. */
  private static final Duration STOPPING_MAX = Duration.ofSeconds(10);

  private static final Duration UNUSED_AFTER = Duration.ofDays(14);

  private final boolean isProblem;
  private final String explanation;

  JobCondition(boolean isProblem, String explanation) {
    this.isProblem = isProblem;
    this.explanation = explanation;
  }

  /**
   * @param history newest first
   */
  static JobCondition of(JobView job, List<HistoryLine> history, Instant now) {
    Optional<HistoryLine> lastRun = Jobs.lastRun(history);
    Instant late = now.minus(LATENESS_MAX);
    boolean isLate = !job.isPaused() && job.nextRun().filter(late::isAfter).isPresent();
    if (job.isStuck()) {
      Instant recent = now.minus(STOPPING_MAX);
      return lastRun.filter(run -> run.endedAt().isAfter(recent)).isPresent() ? STOPPING : STUCK;
    } else if (job.runningOn().isPresent()) {
      // A short run that catches up with missed times has a next time in the past too.
      boolean isLong = Jobs.runningSince(job, history).filter(late::isAfter).isPresent();
      return isLate && isLong ? OVERRUNNING : RUNNING;
    } else if (job.isPaused()) {
      return PAUSED;
    } else if (job.instances().isEmpty()) {
      boolean isOld = neededSince(job, lastRun).isBefore(now.minus(UNUSED_AFTER));
      return isOld && job.isReadable() ? UNUSED : NO_INSTANCE;
    } else if (job.attempt().isPresent()) {
      return job.attempt().get().retryAt().isPresent() ? RETRYING : CUT_OFF;
    } else if (isLate) {
      return OVERDUE;
    } else if (job.isRequested()) {
      return REQUESTED;
    } else if (lastRun.filter(HistoryLine::isGivenUp).isPresent()) {
      return GIVEN_UP;
    } else if (lastRun.filter(HistoryLine::isStopped).isPresent()) {
      return Jobs.hasMissed(history) ? MISSED : STOPPED;
    } else if (job.lastOutcome().filter(last -> last != JobRecord.Outcome.SUCCEEDED).isPresent()) {
      return FAILED;
    } else if (Jobs.hasMissed(history)) {
      return MISSED;
    }
    boolean isOnDemand = job.schedule().equals(Schedule.onDemand().toString());
    return job.nextRun().isEmpty() && !isOnDemand ? NEVER_DUE : SCHEDULED;
  }

  /**
   * The cluster does not record when the last instance left, but none was there for the time that
   * is overdue. The last run would not do: a monthly job must show as a problem when it loses its
   * instances.
   */
  private static Instant neededSince(JobView job, Optional<HistoryLine> lastRun) {
    return job.nextRun().or(() -> lastRun.map(HistoryLine::endedAt)).orElse(job.created());
  }

  boolean isProblem() {
    return isProblem;
  }

  /** Sentences for an operator; empty if all is normal. */
  public String explanation() {
    return explanation;
  }
}
