package io.cornerstone.cli.flags;

import io.cornerstone.internal.input.UrlLogins;

/** Reduces messages to a single line; they may contain text from the user or the system. */
public final class OneLine {
  private OneLine() {}

  /**
   * Replaces each run of control characters, line breaks included, with one space, and hides the
   * logins of URLs.
   */
  public static String of(String text) {
    return UrlLogins.hide(text.replaceAll("\\p{Cntrl}+", " ").strip());
  }

  /**
   * Describes a failure: the first message in its chain of causes, or its class name if there is
   * none.
   */
  public static String of(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = cause.getMessage();
      if (message != null && !message.isBlank()) {
        return of(message);
      }
    }
    return failure.getClass().getSimpleName();
  }
}
