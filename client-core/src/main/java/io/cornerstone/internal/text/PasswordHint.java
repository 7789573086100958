package io.cornerstone.internal.text;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names a likely typing error in a refused password, without showing the password. Quotes and
 * spaces cannot be removed as from other values, since they may be part of it.
 */
public final class PasswordHint {
  private static final Pattern QUOTED = Pattern.compile("(?s)([\"']).*\\1|[“„‘].*[”“’]");
  private static final String QUOTES = "; the password is in quotes, which count as part of it";
  private static final String SPACE =
      "; the password ends with a space or a line break, which counts as part of it";
  private static final String EMPTY = "; the password is empty or not set";

  private PasswordHint() {}

  /** Returns the text to append to the message of the refusal; empty if there is no hint. */
  public static String of(String password) {
    if (password.isEmpty()) {
      return EMPTY;
    }
    if (QUOTED.matcher(Typed.strip(password)).matches()) {
      return QUOTES;
    }
    final boolean endsWithSpace = Typed.strip(password.substring(password.length() - 1)).isEmpty();
    return endsWithSpace ? SPACE : "";
  }

  /** Returns the hint that a message contains; empty if there is none. */
  public static String in(String message) {
    return Stream.of(QUOTES, SPACE, EMPTY).filter(message::contains).findFirst().orElse("");
  }
}
