package io.cornerstone.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A checked-in listing, which can only grow.
 *
 * @param records whether a listing that passes the check replaces the content of the file
 */
record Baseline(Path file, boolean records) {
  Listing read() throws IOException {
    return Listing.parse(Files.readString(file));
  }

  /** Fails, and leaves the file as it is, if the current listing breaks a user of the baseline. */
  void check(Listing current) throws IOException {
    List<String> breaks = read().breaksIn(current);
    if (!breaks.isEmpty()) {
      throw new AssertionError(
          "Incompatible with %s; see \"Compatibility\" in CONTRIBUTING.md:\n  %s"
              .formatted(file, String.join("\n  ", breaks)));
    }
    if (records) {
      Files.writeString(file, current.text());
    } else if (Files.size(file) == 0) {
      throw new AssertionError(file + " is empty, and would accept every change");
    }
  }
}
