package io.cornerstone.cli.ctl.recipes;

import io.cornerstone.cli.ctl.print.Table;
import io.cornerstone.internal.text.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Rows of printable cells. Columns in which all cells are empty are left out. */
final class Rows {
  private final List<String[]> rows = new ArrayList<>(); // The titles come first.

  Rows(String... titles) {
    rows.add(titles);
  }

  void add(String... cells) {
    rows.add(Arrays.stream(cells).map(Printable::of).toArray(String[]::new));
  }

  /** Empty without rows. */
  String text(boolean hasBorders) {
    int[] used =
        IntStream.range(0, rows.get(0).length)
            .filter(column -> rows.stream().skip(1).anyMatch(row -> !row[column].isEmpty()))
            .toArray();
    List<String[]> shown =
        rows.stream()
            .map(row -> Arrays.stream(used).mapToObj(i -> row[i]).toArray(String[]::new))
            .toList();
    if (used.length == 0) {
      return "";
    }
    if (!hasBorders) {
      return aligned(shown);
    }
    Table table = new Table(shown.get(0));
    shown.stream().skip(1).forEach(table::row);
    return table.toString();
  }

  private static String aligned(List<String[]> rows) {
    int[] widths =
        IntStream.range(0, rows.get(0).length)
            .map(column -> rows.stream().mapToInt(row -> width(row[column])).max().orElse(0))
            .toArray();
    StringBuilder text = new StringBuilder();
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.length; i++) {
        line.append(row[i]).append(" ".repeat(widths[i] - width(row[i]) + 2));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  private static int width(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
