package io.cornerstone.server.boot;

import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.env.Invariant.InvariantViolation;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Words the failures of a server for its user. */
final class Failures {
  private Failures() {}

  static ServerStartException atStart(RuntimeException cause) {
    if (cause instanceof ServerStartException already) {
      return already;
    }
    return new ServerStartException(reason(cause), cause);
  }

  /** Describes a failure in one line, without the wrappers that add no information. */
  static String reason(Throwable failure) {
    final Throwable cause =
        failure instanceof UncheckedIOException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    final boolean isPlain =
        cause.getClass() == IOException.class || cause instanceof InvariantViolation;
    return isPlain && cause.getMessage() != null ? cause.getMessage() : cause.toString();
  }
}
