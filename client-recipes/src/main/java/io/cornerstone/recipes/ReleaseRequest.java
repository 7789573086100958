package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * A request to release a {@link Hold}.
 *
 * @param reason a text from that process
 * @param grace how long the other process waits for the release; after that, the hold is lost
 */
public record ReleaseRequest(String reason, Duration grace) {
  /** Checks the arguments for null. */
  public ReleaseRequest {
    requireNonNull(reason, "reason");
    requireNonNull(grace, "grace");
  }
}
