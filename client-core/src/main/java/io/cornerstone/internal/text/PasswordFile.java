package io.cornerstone.internal.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads a file that contains only a password. No message contains a part of it. */
public final class PasswordFile {
  private PasswordFile() {}

  /**
   * Returns the only line that is not blank. Spaces and quotes are part of the password.
   *
   * @throws IllegalArgumentException if the file cannot be read, is empty or has several lines
   */
  public static String read(Path file) {
    List<String> lines;
    try {
      lines = TextFile.read(file).lines().filter(line -> !line.isBlank()).toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(TextFile.reason(e), e);
    }
    if (lines.isEmpty()) {
      throw new IllegalArgumentException(file + " is empty");
    }
    if (lines.size() > 1) {
      throw new IllegalArgumentException(file + " has several lines: leave only the password");
    }
    return lines.get(0);
  }
}
