package io.cornerstone.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A checked-in listing, which loses only what the changelog announces.
 *
 * @param records whether a listing that passes the check replaces the content of the file
 * @param accepted the breaks that pass the check
 */
record Baseline(Path file, boolean records, AcceptedBreaks accepted) {
  Listing read() throws IOException {
    return Listing.parse(Files.readString(file));
  }

  /** Fails, and leaves the file as it is, if the current listing breaks a user of the baseline. */
  void check(Listing current) throws IOException {
    List<String> breaks =
        read().breaksIn(current).stream().filter(one -> !accepted.has(one)).toList();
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
