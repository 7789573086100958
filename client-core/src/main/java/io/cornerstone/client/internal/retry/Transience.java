package io.cornerstone.client.internal.retry;

import io.cornerstone.protocol.StatusCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Tells failures of the moment from those that concern the request itself. */
public final class Transience {
  private static final Set<StatusCode> CODES =
      EnumSet.of(
          StatusCode.UNAVAILABLE,
          StatusCode.DEADLINE_EXCEEDED,
          StatusCode.RESOURCE_EXHAUSTED,
          StatusCode.ABORTED,
          StatusCode.INTERNAL,
          StatusCode.UNKNOWN);

  /** How a member's memory budget, gRPC for Java and gRPC for Go refuse the size of a message. */
  private static final List<String> SIZE_LIMITS =
      List.of(
          "the read exceeds",
          "response exceeds",
          "keys of the lease exceed",
          "exceeds maximum size",
          "larger than max");

  private Transience() {}

  /** Whether the same request may succeed later. */
  public static boolean isTransient(StatusCode code, String message) {
    return CODES.contains(code)
        && !(code == StatusCode.RESOURCE_EXHAUSTED
            && SIZE_LIMITS.stream().anyMatch(message::contains));
  }
}
