package io.cornerstone.recipes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/** A line in the {@linkplain CoordinatedJob#history history} of a job. */
public interface JobRecord {
  /** How a run has ended, or that there was none. */
  enum Outcome {
    /** The work has returned, or has called {@link JobRun#complete}. */
    SUCCEEDED,
    /** The work has thrown. */
    FAILED,
    /** The work has exceeded its {@linkplain JobOptions#withTimeout timeout}. */
    TIMED_OUT,
    /** A shutdown, a crash, a lost session or {@link CoordinatedJob#stop} has ended the run. */
    CUT_OFF,
    /** This due time did not run, and maybe some after it; the detail says which and why. */
    MISSED
  }

  /** See {@link JobRun#scheduledAt}. */
  @JsonProperty
  Instant scheduledAt();

  /** How the run has ended. */
  @JsonProperty
  Outcome outcome();

  /** See {@link JobRun#attempt}; 0 for missed times. */
  @JsonProperty
  int attempt();

  /** Whether {@link CoordinatedJob#runNow} has started the run. */
  boolean isManual();

  /** The name of the instance that ran the job, or that found the times missed. */
  @JsonProperty
  String instance();

  /** When the run started, by the clock of its instance. */
  @JsonProperty
  Instant startedAt();

  /** When the run ended. After a crash, this is when another instance noticed it. */
  @JsonProperty
  Instant endedAt();

  /** The error or the reason, as a text for people; empty after a success. */
  @JsonProperty
  String detail();
}
