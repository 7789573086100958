package io.cornerstone.cli.ctl;

import io.cornerstone.cli.ctl.text.GoQuote;
import java.util.List;

/**
 * Keeps the password of {@code --user root secret} out of errors. The parser takes that password
 * for a command, a flag or an operand, and an error would quote it.
 *
 * @param isPossible whether the command line has {@code --user} without a password
 * @param next the word after the user's name; empty if there is none, or the user has a password
 */
public record StrayPassword(boolean isPossible, String next) {
  /** Says why an error does not quote an argument. */
  public static final String REASON =
      "not shown, since it may be a password: write --user name:password, or use --password";

  /** Reads a command line, which need not be valid. The last {@code --user} counts. */
  public static StrayPassword in(List<String> arguments) {
    StrayPassword none = new StrayPassword(false, "");
    StrayPassword found = none;
    for (int i = 0; i < arguments.size(); i++) {
      String[] option = arguments.get(i).split("=", 2);
      if (option[0].equals("--password")) {
        return none;
      }
      if (option[0].equals("--user")) {
        boolean isJoined = option.length == 2;
        String user = isJoined ? option[1] : at(arguments, i + 1);
        boolean hasPassword = user.matches("(?s)[^:]*:.+");
        found = hasPassword ? none : new StrayPassword(true, at(arguments, i + (isJoined ? 1 : 2)));
      }
    }
    return found;
  }

  private static String at(List<String> arguments, int index) {
    return index < arguments.size() ? arguments.get(index) : "";
  }

  /**
   * Returns whether an argument that the parser does not know may be the password. A mistyped long
   * flag is not taken for one, and a short flag only if such a word follows the name.
   */
  public boolean mayBe(String unknown) {
    boolean isFlag =
        unknown.startsWith("--") || (unknown.startsWith("-") && !next.matches("-[^-].*"));
    return isPossible && !isFlag;
  }

  /** Hides the word after the name where an error quotes it, or ends with it after a colon. */
  String hide(String error) {
    if (next.isEmpty() || next.startsWith("-")) {
      return error;
    }
    String hidden = error.replace(GoQuote.of(next), "\"...\"").replace('"' + next + '"', "\"...\"");
    return hidden.endsWith(": " + next)
        ? hidden.substring(0, hidden.length() - next.length()) + "..."
        : hidden;
  }
}
