package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares our recipes, on our server and on etcd, with Curator on ZooKeeper. Each contestant has a
 * server with one member that syncs its log to disk, and a process with the load. Both live for the
 * whole run, so that one warm-up serves all rounds. The contestants take turns at each line, and
 * each round starts with another one; the tables show the medians.
 *
 * <pre>
 * mvn -q -ntp -Dquick -DskipTests -Pbaselines verify
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.recipes.RecipeComparison --lines queue,drain
 * </pre>
 */
public final class RecipeComparison {
  private final RecipePlan plan;
  private final List<Entrant> entrants = new ArrayList<>();

  private record Entrant(Contestant who, RecipeProcesses processes, List<PeerResult> results) {
    PeerResult measure(String phase, RecipeLine line, Duration duration) throws IOException {
      PeerResult result = processes.measure(line, duration);
      System.out.println(phase + ", " + who.title() + ": " + result.toLine());
      return result;
    }
  }

  private RecipeComparison(RecipePlan plan) {
    this.plan = plan;
  }

  /** Runs the comparison in the root of a checkout; see {@link RecipePlan#USAGE}. */
  public static void main(String[] arguments) throws IOException {
    RecipePlan plan;
    try {
      plan = RecipePlan.parse(arguments);
      plan.contestants().forEach(one -> RecipeProcesses.requirePrograms(one, plan.etcd()));
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(RecipePlan.USAGE);
      System.exit(2);
      return;
    }
    new RecipeComparison(plan).run();
  }

  private void run() throws IOException {
    Stopwatch whole = Stopwatch.start();
    try {
      for (Contestant contestant : plan.contestants()) {
        Entrant entrant =
            new Entrant(
                contestant, RecipeProcesses.start(contestant, plan.etcd()), new ArrayList<>());
        entrants.add(entrant);
        for (RecipeLine line : plan.lines()) {
          entrant.measure("warm-up", line, plan.warmUp());
        }
      }
      runRounds();
    } finally {
      entrants.forEach(entrant -> entrant.processes().close());
    }
    printTables();
    System.out.printf(Locale.ROOT, "%nThe run took %.0f s.%n", whole.seconds());
  }

  private void runRounds() throws IOException {
    List<Entrant> order = new ArrayList<>(entrants);
    for (int round = 1; round <= plan.rounds(); round++) {
      for (RecipeLine line : plan.lines()) {
        for (Entrant entrant : order) {
          entrant.results().add(entrant.measure("round " + round, line, plan.duration()));
        }
      }
      Collections.rotate(order, 1);
    }
  }

  /** One table for each of our contestants, with the ratios to Curator if it took part. */
  private void printTables() {
    List<Entrant> curator =
        entrants.stream().filter(entrant -> entrant.who() == Contestant.CURATOR).toList();
    if (curator.size() == entrants.size()) {
      print(curator);
    }
    for (Entrant entrant : entrants) {
      if (entrant.who() != Contestant.CURATOR) {
        print(Stream.concat(Stream.of(entrant), curator.stream()).toList());
      }
    }
  }

  private static void print(List<Entrant> columns) {
    PeerTable table = new PeerTable(columns.stream().map(one -> one.who().title()).toList());
    columns.forEach(one -> one.results().forEach(result -> table.add(one.who().title(), result)));
    System.out.println();
    table.print(System.out);
  }
}
