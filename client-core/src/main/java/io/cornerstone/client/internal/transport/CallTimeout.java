package io.cornerstone.client.internal.transport;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.ClientConfig;
import java.time.Duration;

/**
 * The time limit of a call.
 *
 * @param isHard whether it also limits the wait behind other calls while the cluster answers them
 */
public record CallTimeout(Duration duration, boolean isHard) {
  /** The timeout of a call for which the caller has set none. */
  public static CallTimeout byDefault(ClientConfig config) {
    return new CallTimeout(config.callTimeout(), false);
  }

  /** A timeout that the caller has set. */
  public static CallTimeout hard(Duration timeout) {
    return new CallTimeout(requireNonNull(timeout, "timeout"), true);
  }
}
