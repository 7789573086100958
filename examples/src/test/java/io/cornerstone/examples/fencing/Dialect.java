package io.cornerstone.examples.fencing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The SQL of the page on fencing. The tests read it from that page, and have no copy. */
enum Dialect {
  POSTGRESQL("For PostgreSQL"),
  MYSQL("For MySQL");

  private final String table;
  private final String fence;

  Dialect(String introduction) {
    Path page = Path.of(System.getProperty("cornerstone.root", ".."), "docs/guide/fencing.md");
    try {
      String[] statements =
          Pattern.compile("(?s)" + introduction + ".*?```sql\\R(.*?)```")
              .matcher(Files.readString(page))
              .results()
              .findFirst()
              .orElseThrow()
              .group(1)
              .split(";", -1);
      table = statements[0].strip();
      fence = statements[1].strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String table() {
    return table;
  }

  String fence() {
    return fence;
  }
}
