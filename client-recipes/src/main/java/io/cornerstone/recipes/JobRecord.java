package io.cornerstone.recipes;

import com.fasterxml.jackson.annotation.JsonValue;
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
  Instant scheduledAt();

  /** How the run has ended. */
  Outcome outcome();

  /** See {@link JobRun#attempt}; 0 for missed times. */
  int attempt();

  /** Whether {@link CoordinatedJob#runNow} has started the run. */
  boolean isManual();

  /** The name of the instance that ran the job, or that found the times missed. */
  String instance();

  /** When the run started, by the clock of its instance. */
  Instant startedAt();

  /** When the run ended. After a crash, this is when another instance noticed it. */
  Instant endedAt();

  /** The error or the reason, as a text for people; empty after a success. */
  String detail();

  /** Jackson writes the accessors of this interface, and nothing of the class behind it. */
  @JsonValue
  private Object json() {
    record Json(
        Instant scheduledAt,
        Outcome outcome,
        int attempt,
        boolean isManual,
        String instance,
        Instant startedAt,
        Instant endedAt,
        String detail) {}
    return new Json(
        scheduledAt(),
        outcome(),
        attempt(),
        isManual(),
        instance(),
        startedAt(),
        endedAt(),
        detail());
  }
}
