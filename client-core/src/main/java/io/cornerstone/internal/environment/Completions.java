package io.cornerstone.internal.environment;

import java.util.concurrent.CompletionException;

/** Reads the failures of futures. */
public final class Completions {
  private Completions() {}

  /**
   * Returns the failure of a stage without the {@link CompletionException} in which a dependent
   * stage receives it.
   */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
