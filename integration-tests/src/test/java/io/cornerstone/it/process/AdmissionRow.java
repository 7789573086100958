package io.cornerstone.it.process;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of {@code admission.txt}, which explains the columns.
 *
 * @param isQuick whether the row is one of the few that always run
 * @param kind the kind of the difference; empty if both servers do the same
 */
record AdmissionRow(
    boolean isQuick,
    List<String> callers,
    List<String> ports,
    List<String> forms,
    List<String> settings,
    Outcome etcd,
    Outcome ours,
    String kind) {

  /**
   * What a server does with the settings.
   *
   * @param error a part of the error with which it refuses to start; empty if it starts
   */
  record Outcome(List<String> admitted, String error) {
    private static final String STOPS = "stops: ";

    static Outcome parse(String cell) {
      return cell.startsWith(STOPS)
          ? new Outcome(List.of(), cell.substring(STOPS.length()))
          : new Outcome(cell.equals("nobody") ? List.of() : words(cell), "");
    }

    boolean starts() {
      return error.isEmpty();
    }
  }

  static List<AdmissionRow> readAll() throws IOException {
    String text = Resources.toString(Resources.getResource("admission.txt"), UTF_8);
    List<AdmissionRow> rows = new ArrayList<>();
    List<String> callers = List.of();
    for (String line : text.replaceAll("\\R +\\|", " |").lines().toList()) {
      if (line.startsWith("callers:")) {
        callers = words(line.substring("callers:".length()));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        rows.add(parse(line, callers));
      }
    }
    return rows;
  }

  private static AdmissionRow parse(String line, List<String> callers) {
    boolean isQuick = line.startsWith("*");
    List<String> cells =
        Splitter.on('|').trimResults().splitToList(line.substring(isQuick ? 1 : 0));
    checkArgument(cells.size() >= 4 && cells.size() <= 6, "wrong number of cells: %s", line);
    return new AdmissionRow(
        isQuick,
        callers,
        cells.get(0).equals("all") ? List.of("client", "metrics", "peer") : words(cells.get(0)),
        cells.get(1).equals("all") ? List.of("flag", "variable", "key") : words(cells.get(1)),
        words(cells.get(2)),
        Outcome.parse(cells.get(3)),
        Outcome.parse(cells.get(cells.size() > 4 ? 4 : 3)),
        cells.size() > 5 ? cells.get(5) : "");
  }

  private static List<String> words(String cell) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(cell);
  }

  /** Whether the servers differ in more than the text of an error. */
  boolean differs() {
    return etcd.starts() != ours.starts() || !etcd.admitted.equals(ours.admitted);
  }

  /** Whether both servers start, and ours admits a caller whom etcd refuses. */
  boolean admitsMore() {
    return etcd.starts() && !etcd.admitted.containsAll(ours.admitted);
  }

  @Override
  public String toString() {
    return String.join(" ", settings);
  }
}
