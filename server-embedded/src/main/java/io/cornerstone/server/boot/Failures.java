package io.cornerstone.server.boot;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.env.Invariant.InvariantViolation;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.membership.MemberRemovedException;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Words the failures of a server for its user. */
public final class Failures {
  private Failures() {}

  static ServerStartException atStart(RuntimeException cause) {
    if (cause instanceof ServerStartException already) {
      return already;
    }
    return new ServerStartException(reason(cause), cause);
  }

  /** Lets a refusal name the settings in the form of this configuration. */
  static IOException inUserForm(IOException cause, ServerConfig config) {
    return cause instanceof RefusedStartException refusal ? refusal.in(UserForm.of(config)) : cause;
  }

  /** Logs a stack trace only for a failure that the message does not explain. */
  static void logStop(ServerLog log, String name, Throwable cause) {
    if (cause instanceof MemberRemovedException) {
      log.warnUnlessManaged("member stops: name={} reason={}", name, cause.getMessage());
    } else if (cause instanceof RefusedStartException) {
      log.error("member stops: name={} reason={}", name, cause.getMessage());
    } else {
      log.error("member stops: name={} reason={}", name, reason(cause), cause);
    }
  }

  /** Describes a failure in one line, without the wrappers that add no information. */
  public static String reason(Throwable failure) {
    final Throwable cause =
        failure instanceof UncheckedIOException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    final boolean isPlain =
        cause.getClass() == IOException.class
            || cause instanceof RefusedStartException
            || cause instanceof InvariantViolation;
    return isPlain && cause.getMessage() != null ? cause.getMessage() : cause.toString();
  }
}
