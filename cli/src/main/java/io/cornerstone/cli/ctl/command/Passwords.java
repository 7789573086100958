package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Failure;

/** Reads new passwords. */
final class Passwords {
  private Passwords() {}

  /**
   * Returns a new password.
   *
   * @param interactive whether to prompt for it twice; otherwise it is the next line of the input
   */
  static String ask(Console console, String user, boolean interactive) {
    if (!interactive) {
      String line = console.readLine();
      return line == null ? "" : line.strip();
    }
    // A name may contain a colon, but the user may also have typed name:password, as for user add.
    String shown = user.replaceFirst("(?s):.*", ":...");
    String first = console.readPassword("Password of " + shown + ": ");
    if (first.isEmpty()) {
      throw Failure.arguments("empty password");
    }
    String second = console.readPassword("Type password of " + shown + " again for confirmation: ");
    if (!first.equals(second)) {
      throw Failure.arguments("given passwords are different");
    }
    return first;
  }
}
