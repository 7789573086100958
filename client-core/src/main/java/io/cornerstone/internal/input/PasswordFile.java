package io.cornerstone.internal.input;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.file.Path;

/** Reads a file that contains only a password. No message contains a part of it. */
public final class PasswordFile {
  private static final CharMatcher LINE_BREAK = CharMatcher.anyOf("\r\n");

  private PasswordFile() {}

  /**
   * Returns the only line of the file. Spaces and quotes are part of the password.
   *
   * @throws IllegalArgumentException if the file cannot be read, is empty or has several lines
   */
  public static String read(Path file) {
    String password;
    try {
      password = LINE_BREAK.trimFrom(TextFile.read(file));
    } catch (IOException e) {
      throw new IllegalArgumentException(TextFile.reason(e), e);
    }
    if (password.isEmpty()) {
      throw new IllegalArgumentException(file + " is empty");
    }
    if (LINE_BREAK.matchesAnyOf(password)) {
      throw new IllegalArgumentException(file + " has several lines: leave only the password");
    }
    return password;
  }
}
