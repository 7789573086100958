package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the tables of a page. */
final class Tables {
  static final Path ROOT = Path.of(System.getProperty("cornerstone.root", ".."));
  private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\R?)+");

  private Tables() {}

  /** Returns the text of each table. */
  static List<String> of(String page) throws IOException {
    return in(Files.readString(ROOT.resolve(page)));
  }

  /** Returns the cells of the first table after a heading, without the table's own head. */
  static List<List<String>> rowsAfter(String page, String heading) throws IOException {
    String text = Files.readString(ROOT.resolve(page));
    assertThat(text).containsOnlyOnce(heading);
    return in(text.substring(text.indexOf(heading)))
        .get(0)
        .lines()
        .skip(2)
        .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList())
        .toList();
  }

  private static List<String> in(String text) {
    return TABLE.matcher(text).results().map(table -> table.group()).toList();
  }
}
