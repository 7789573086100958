package io.cornerstone.cli.console.web;

import io.cornerstone.cli.console.model.Failures;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.EtcdError;
import java.util.Optional;

/** Ends a request with an HTTP status and a sentence for the user. */
final class Refusal extends RuntimeException {
  static final int MOVED = 302;
  static final int BAD_REQUEST = 400;
  static final int LOGIN_NEEDED = 401;
  static final int FORBIDDEN = 403;
  static final int NOT_FOUND = 404;
  static final int BAD_METHOD = 405;
  static final int CONFLICT = 409;
  static final int TOO_LARGE = 413;
  static final int TOO_MANY = 429;
  static final int UNAVAILABLE = 503;

  private static final long serialVersionUID = 1;

  private final int status;

  Refusal(int status, String text) {
    super(text, null, false, false);
    this.status = status;
  }

  static Refusal loginNeeded() {
    return new Refusal(LOGIN_NEEDED, "Log in to continue.");
  }

  /** Returns the answer to a failure; empty if the failure is a defect of the console. */
  static Optional<Refusal> of(Throwable thrown) {
    Throwable cause = Failures.cause(thrown);
    String text = Failures.text(cause);
    if (cause instanceof Refusal refusal) {
      return Optional.of(refusal);
    }
    if (cause instanceof IllegalArgumentException) {
      return Optional.of(new Refusal(BAD_REQUEST, text));
    }
    if (Failures.needsLogin(cause)) {
      return Optional.of(loginNeeded());
    }
    if (Failures.is(cause, EtcdError.PERMISSION_DENIED)) {
      return Optional.of(new Refusal(FORBIDDEN, "Your user has no permission for this."));
    }
    if (cause instanceof IndeterminateException) {
      return Optional.of(new Refusal(UNAVAILABLE, text));
    }
    if (cause instanceof EtcdException failed) {
      return Optional.of(new Refusal(failed.isTransient() ? UNAVAILABLE : BAD_REQUEST, text));
    }
    return Optional.empty();
  }

  int status() {
    return status;
  }

  String text() {
    return String.valueOf(getMessage());
  }

  /** Returns whether the cause can be a setting of the console, its proxy or its user. */
  boolean isForOperator() {
    return status == FORBIDDEN || status == TOO_MANY || status == TOO_LARGE;
  }
}
