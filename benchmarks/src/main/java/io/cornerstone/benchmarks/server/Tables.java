package io.cornerstone.benchmarks.server;

import java.io.PrintStream;
import java.util.Locale;

/** Prints results as Markdown tables, each row as soon as it is known. */
final class Tables {
  private final PrintStream out;

  Tables(PrintStream out) {
    this.out = out;
  }

  /** Begins a table for {@link #rates}. */
  void beginRates(String title, String first, String second) {
    begin(
        title,
        first + ", per second",
        second,
        "ratio",
        "p99, ms",
        "server CPU, us",
        "client CPU, us");
  }

  void rates(String name, Rate first, Rate second) {
    row(
        name,
        number(first.perSecond()),
        number(second.perSecond()),
        number(first.perSecond() / second.perSecond()),
        pair(first.p99Millis(), second.p99Millis()),
        pair(first.serverMicros(), second.serverMicros()),
        pair(first.clientMicros(), second.clientMicros()));
  }

  /** Begins a table for {@link #values}. */
  void beginValues(String title, String first, String second) {
    begin(title, first, second, "ratio");
  }

  void values(String name, double first, double second) {
    row(name, number(first), number(second), number(first / second));
  }

  private void begin(String... columns) {
    out.println();
    row(columns);
    out.println("|---|" + "---:|".repeat(columns.length - 1));
  }

  private void row(String... cells) {
    out.println("| " + String.join(" | ", cells) + " |");
  }

  private static String pair(double first, double second) {
    return number(first) + " / " + number(second);
  }

  private static String number(double value) {
    return String.format(
        Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
  }
}
