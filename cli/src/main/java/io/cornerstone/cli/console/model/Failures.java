package io.cornerstone.cli.console.model;

import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.EtcdError;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Classifies the failures of calls. */
public final class Failures {
  private Failures() {}

  /** Returns the exception that a {@code join} has wrapped. */
  public static Throwable cause(Throwable thrown) {
    return thrown instanceof CompletionException && thrown.getCause() != null
        ? cause(thrown.getCause())
        : thrown;
  }

  /** Returns whether the cluster has refused a call with one of the errors. */
  public static boolean is(Throwable thrown, EtcdError... errors) {
    return cause(thrown) instanceof EtcdException refused
        && refused.error().filter(List.of(errors)::contains).isPresent();
  }

  /** Returns whether the call had no login, or one that is no longer valid. */
  public static boolean needsLogin(Throwable thrown) {
    return is(thrown, EtcdError.USER_EMPTY, EtcdError.AUTH_FAILED, EtcdError.USER_NOT_FOUND);
  }

  /** Returns the reason, for a page. */
  public static String text(Throwable thrown) {
    Throwable cause = cause(thrown);
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }
}
