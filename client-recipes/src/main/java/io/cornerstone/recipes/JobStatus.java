package io.cornerstone.recipes;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The state of a job at one moment; see {@link CoordinatedJob#status}. */
public interface JobStatus {
  /** The {@linkplain Schedule#toString text} of the schedule that is in effect. */
  String schedule();

  /** The next due time or retry. It is in the past if the job is late; empty if there is none. */
  Optional<Instant> nextRun();

  /** Whether the job is {@linkplain CoordinatedJob#pause paused}. */
  boolean isPaused();

  /** The name of the instance that runs the job now. */
  Optional<String> runningOn();

  /**
   * Whether the current run has timed out or was {@linkplain CoordinatedJob#stop stopped}, and its
   * work has not returned yet. No other run starts until it does, or is {@linkplain
   * CoordinatedJob#giveUp given up}.
   */
  default boolean isStuck() {
    return false;
  }

  /** When the last successful run ended. */
  Optional<Instant> lastSuccess();

  /** The names of the instances that have scheduled the job. Without one, it does not run. */
  List<String> instances();

  /** Jackson writes the accessors of this interface, and nothing of the class behind it. */
  @JsonValue
  private Object json() {
    record Json(
        String schedule,
        Optional<Instant> nextRun,
        boolean isPaused,
        Optional<String> runningOn,
        boolean isStuck,
        Optional<Instant> lastSuccess,
        List<String> instances) {}
    return new Json(
        schedule(), nextRun(), isPaused(), runningOn(), isStuck(), lastSuccess(), instances());
  }
}
