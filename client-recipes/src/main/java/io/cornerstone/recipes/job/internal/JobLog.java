package io.cornerstone.recipes.job.internal;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobState.Position;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import java.util.Optional;

/**
 * Logs when a job runs next, and why it does not run. Only the steps of the scheduler may call it.
 */
final class JobLog {
  private static final Log LOG = Log.of(JobLog.class);

  private final String name;
  private final String application;
  private String lastProblem = "";
  private boolean hasNamedOtherApplication;

  JobLog(String name, String application) {
    this.name = name;
    this.application = application;
  }

  void onChange(LiveKeys before, LiveKeys after) {
    Optional<String> known = before.state().map(state -> state.position().schedule());
    after
        .state()
        .map(JobState::position)
        .filter(position -> !known.equals(Optional.of(position.schedule())))
        .ifPresent(this::logSchedule);
    after
        .state()
        .map(state -> state.position().schedule())
        .filter(text -> known.filter(old -> ScheduleText.hasLaterStart(old, text)).isPresent())
        .ifPresent(this::logLaterStart);
    after
        .instances()
        .applications()
        .filter(other -> !hasNamedOtherApplication && !other.equals(application))
        .findFirst()
        .ifPresent(this::logOtherApplication);
  }

  private void logSchedule(Position position) {
    if (position.next().isPresent()) {
      LOG.info(
          "the job {} has the schedule {}; next run: {}",
          name,
          ScheduleText.display(position.schedule()),
          position.next().get());
    } else if (!position.schedule().equals(Schedule.onDemand().toString())) {
      LOG.warn(
          "the job {} is never due: {} names no further date",
          name,
          ScheduleText.display(position.schedule()));
    }
  }

  private void logLaterStart(String schedule) {
    LOG.warn(
        "the start of the job {} has moved: {}. If the application computes it from the present"
            + " time, each deployment moves the job, and it may never run. Use a fixed start",
        name,
        ScheduleText.display(schedule));
  }

  private void logOtherApplication(String other) {
    hasNamedOtherApplication = true;
    LOG.warn(
        "the applications {} and {} both have the job {}, and each due time runs in only one of"
            + " them; if these are two jobs, give them different names or key prefixes",
        application,
        other,
        name);
  }

  /**
   * Logs why this instance does not run the job, if that reason is new. The text is empty if there
   * is no problem.
   */
  void onProblem(String problem) {
    if (!problem.isEmpty() && !problem.equals(lastProblem)) {
      LOG.warn("this instance does not run the job {}: {}", name, problem);
    }
    lastProblem = problem;
  }

  void onWritten(Change written) {
    for (HistoryLine line : written.lines()) {
      LOG.warn(
          "the job {} {} for {}: {}",
          name,
          line.outcome() == Outcome.MISSED ? "does not run" : "was cut off on " + line.instance(),
          line.scheduledAt(),
          line.detail());
    }
  }
}
