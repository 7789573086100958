package io.cornerstone.client.internal.retry;

import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.protocol.StatusCode;
import java.util.EnumSet;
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

  private Transience() {}

  /** Whether the same request may succeed later. */
  public static boolean isTransient(StatusCode code, String message) {
    return CODES.contains(code)
        && !(code == StatusCode.RESOURCE_EXHAUSTED && SizeErrors.namesLimit(message));
  }
}
