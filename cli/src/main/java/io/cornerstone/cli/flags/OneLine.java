package io.cornerstone.cli.flags;

import io.cornerstone.internal.net.UrlLogins;
import io.cornerstone.internal.text.Printable;

/** Reduces messages to a single line; they may contain text from the user or the system. */
public final class OneLine {
  private OneLine() {}

  /** Escapes control characters, line breaks included, and hides the logins of URLs. */
  public static String of(String text) {
    return UrlLogins.hide(Printable.of(text.strip()));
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
