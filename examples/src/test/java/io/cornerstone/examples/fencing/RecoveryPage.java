package io.cornerstone.examples.fencing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The page on recovery. The tests read its commands from there, and have no copy. */
final class RecoveryPage {
  private RecoveryPage() {}

  static String text() {
    try {
      return Files.readString(
          Path.of(System.getProperty("cornerstone.root", ".."), "docs/operations/recovery.md"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the code blocks between this heading and the next one. */
  static List<String> blocks(String heading) {
    String section = text().split("# " + heading + "\\R", -1)[1].split("\\R#", -1)[0];
    return Pattern.compile("(?s)```\\w+\\R(.*?)```")
        .matcher(section)
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
