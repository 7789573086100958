package io.cornerstone.benchmarks;

import io.cornerstone.benchmarks.PeerResult.Metric;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Collects the results of several clients over several rounds and prints the medians as a Markdown
 * table. For two clients, the last column shows how many times better the first one is.
 */
public final class PeerTable {
  private final List<String> names;

  /** The values of each client, one per round, for each line of the table. */
  private final Map<Line, Map<String, List<Double>>> lines = new LinkedHashMap<>();

  private record Line(String title, Metric metric) {}

  public PeerTable(List<String> names) {
    this.names = List.copyOf(names);
  }

  public void add(String name, PeerResult result) {
    result
        .values()
        .forEach((metric, value) ->
            lines
                .computeIfAbsent(new Line(result.title(), metric), line -> new LinkedHashMap<>())
                .computeIfAbsent(name, client -> new ArrayList<>())
                .add(value));
  }

  public void print(PrintStream out) {
    StringJoiner head = new StringJoiner(" | ", "| | | ", " |");
    names.forEach(head::add);
    if (hasRatio()) {
      head.add("ratio");
    }
    out.println(head);
    out.println("|---|---|" + "---:|".repeat(names.size() + (hasRatio() ? 1 : 0)));
    lines.forEach((line, values) -> out.println(row(line, values)));
  }

  private boolean hasRatio() {
    return names.size() == 2;
  }

  /** The best value of a line is bold. */
  private String row(Line line, Map<String, List<Double>> values) {
    double best = Double.NaN;
    for (List<Double> rounds : values.values()) {
      double median = Median.of(rounds);
      if (Double.isNaN(best) || line.metric().isBetter(median, best)) {
        best = median;
      }
    }
    StringJoiner row = new StringJoiner(" | ", "| ", " |");
    row.add(line.title());
    row.add(line.metric().title());
    for (String name : names) {
      List<Double> rounds = values.get(name);
      if (rounds == null) {
        row.add("—");
        continue;
      }
      double median = Median.of(rounds);
      String text = line.metric().format(median);
      row.add(median == best ? "**" + text + "**" : text);
    }
    if (hasRatio()) {
      row.add(ratio(line.metric(), values.get(names.get(0)), values.get(names.get(1))));
    }
    return row.toString();
  }

  private static String ratio(
      Metric metric, @Nullable List<Double> first, @Nullable List<Double> second) {
    if (first == null || second == null) {
      return "—";
    }
    double ratio = Median.of(first) / Median.of(second);
    double advantage = metric.isBetter(2, 1) ? ratio : 1 / ratio;
    return String.format(Locale.ROOT, advantage < 2 ? "%.2f" : "%.1f", advantage);
  }
}
