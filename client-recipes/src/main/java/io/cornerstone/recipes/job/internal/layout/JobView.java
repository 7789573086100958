package io.cornerstone.recipes.job.internal.layout;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.JobStatus;
import io.cornerstone.recipes.internal.layout.JobKeys;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A job as users and tools see it.
 *
 * @param runToken names the current run for {@code JobStore.stop}. It is 0 if there is no run
 * @param attempt is the latest attempt at a due time that is not finished. If it has no time for a
 *     retry, and {@code runningOn} is empty, it was cut off
 * @param lastOutcome is the outcome of the last run, so it is never {@code MISSED}
 */
public record JobView(
    String schedule,
    Optional<Instant> nextRun,
    boolean paused,
    @JsonIgnore boolean isRequested,
    Optional<String> runningOn,
    @JsonIgnore long runToken,
    boolean stuck,
    @JsonIgnore Optional<JobState.Attempt> attempt,
    Optional<Instant> lastSuccess,
    @JsonIgnore Optional<Outcome> lastOutcome,
    @JsonIgnore Instant created,
    List<String> instances)
    implements JobStatus {
  private static final JobState UNREADABLE =
      JobState.first(
          new JobState.Position(
              "unknown: the state is damaged or from a later version",
              Instant.EPOCH,
              true,
              Optional.empty()));

  /**
   * Returns the view of a job, or nothing if the job has no state. If the state cannot be read, the
   * text of the schedule says so.
   *
   * @param keys must have their values. The keys of other jobs are ignored
   */
  public static Optional<JobView> of(JobKeys job, Collection<KeyValue> keys) {
    LiveKeys live = LiveKeys.among(job, keys);
    return live.state()
        .or(() -> live.stateKey().map(unreadable -> UNREADABLE))
        .map(state ->
            new JobView(
                state.position().schedule(),
                state.attempt().flatMap(JobState.Attempt::retryAt).or(state.position()::next),
                live.isPaused(),
                live.request().isPresent(),
                live.runningOn(),
                live.runToken(),
                live.isStuck(),
                state.attempt(),
                state.lastSuccess(),
                state.lastOutcome(),
                state.created(),
                live.instances().stream().map(one -> one.declared().instance()).sorted().toList()));
  }

  @Override
  public boolean isPaused() {
    return paused;
  }

  @Override
  public boolean isStuck() {
    return stuck;
  }

  /** Returns false if the state is damaged or from a later version. Its times then mean nothing. */
  @JsonIgnore
  public boolean isReadable() {
    return !schedule.equals(UNREADABLE.position().schedule());
  }
}
