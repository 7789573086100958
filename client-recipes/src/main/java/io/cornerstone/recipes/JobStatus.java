package io.cornerstone.recipes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The state of a job at one moment; see {@link CoordinatedJob#status}. */
public interface JobStatus {
  /** The {@linkplain Schedule#toString text} of the schedule that is in effect. */
  @JsonProperty
  String schedule();

  /** The next due time or retry. It is in the past if the job is late; empty if there is none. */
  @JsonProperty
  Optional<Instant> nextRun();

  /** Whether the job is {@linkplain CoordinatedJob#pause paused}. */
  boolean isPaused();

  /** The name of the instance that runs the job now. */
  @JsonProperty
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
  @JsonProperty
  Optional<Instant> lastSuccess();

  /** The names of the instances that have scheduled the job. Without one, it does not run. */
  @JsonProperty
  List<String> instances();
}
