package io.cornerstone.client.internal.config;

import java.util.regex.Pattern;

/**
 * A name and its value in a file. After a typo, either may be a password or a part of one.
 *
 * @param line counted from 1
 * @param isSuspect whether it is in a place, or has a syntax, that a stray password would have
 */
public record Setting(String name, String value, int line, boolean isSuspect) {
  /** Words of letters, such as {@code call_timeout} or {@code callTimeout}. */
  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i)password[a-z])(?=.{1,40}$)[A-Za-z]+([-_.][A-Za-z]+)*");

  /** Whether a message may quote an unknown name that has this value. */
  public static boolean isPlain(String name, String value) {
    return !value.isEmpty() && !value.startsWith("=") && PLAIN.matcher(name).matches();
  }

  /** Whether a message may quote the name, although it is unknown. */
  public boolean isQuotable() {
    return !isSuspect && isPlain(name, value);
  }

  @Override
  public String toString() {
    return "line " + line;
  }
}
