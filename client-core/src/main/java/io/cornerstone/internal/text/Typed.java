package io.cornerstone.internal.text;

import com.google.common.base.CharMatcher;

/** Removes what editors, shells and files of variables leave around a value. */
public final class Typed {
  /** Includes no-break spaces, the zero-width space and the byte order mark. */
  private static final CharMatcher INVISIBLE =
      CharMatcher.whitespace().or(CharMatcher.anyOf("\u200B\uFEFF"));

  private Typed() {}

  /** Removes invisible characters from both ends. */
  public static String strip(String text) {
    return INVISIBLE.trimFrom(text);
  }

  /** As {@link #strip}, and removes a pair of quotes, which {@code docker --env-file} passes on. */
  public static String value(String text) {
    final String bare = strip(text);
    final boolean isQuoted =
        bare.length() >= 2
            && (bare.charAt(0) == '"' || bare.charAt(0) == '\'')
            && bare.indexOf(bare.charAt(0), 1) == bare.length() - 1;
    return isQuoted ? strip(bare.substring(1, bare.length() - 1)) : bare;
  }

  /**
   * Removes only the carriage return that a file with Windows line ends leaves in a variable.
   * Spaces and quotes can be part of a password.
   */
  public static String withoutReturn(String text) {
    return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
  }

  /**
   * Cleans {@code name} as a {@link #value}, and {@code name:password} as {@link #withoutReturn}
   * does.
   */
  public static String login(String text) {
    final boolean isBare = text.contains(":") && !text.startsWith("\"") && !text.startsWith("'");
    return isBare ? withoutReturn(text) : value(text);
  }
}
