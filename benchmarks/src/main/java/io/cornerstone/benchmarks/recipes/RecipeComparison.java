package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * Compares our recipes, on our server and on etcd, with Curator on ZooKeeper. Each contestant has a
 * server with one member that syncs its log to disk, and each library a process with the load. All
 * live for the whole run, so that one warm-up serves all rounds. The contestants take turns at each
 * line, and each round starts with another one; the tables show the medians. Our Spring annotations
 * and Kotlin calls can be contestants too, beside the plain calls.
 *
 * <pre>
 * mvn -q -ntp -Dquick -DskipTests -Pbaselines verify
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.recipes.RecipeComparison --lines queue,drain
 * </pre>
 */
public final class RecipeComparison {
  /** A JVM compiles code again after it has seen the other lines. */
  private static final int WARM_UP_PASSES = 2;

  private final RecipePlan plan;
  private final List<Entrant> entrants = new ArrayList<>();
  private final Deque<Runnable> stops = new ArrayDeque<>();

  private record Entrant(
      Contestant who, RecipeServer server, LoadProcess load, List<PeerResult> results) {
    PeerResult measure(String phase, RecipeLine line, Duration duration) throws IOException {
      PeerResult result = load.measure(line, server.endpoint(), duration);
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
      plan.contestants().forEach(one -> RecipeServer.requirePrograms(one, plan.etcd()));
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
      for (Contestant contestant : plan.contestants().stream().sorted().toList()) {
        enter(contestant);
      }
      runRounds();
    } finally {
      stops.forEach(Runnable::run);
    }
    printTables();
    System.out.printf(Locale.ROOT, "%nThe run took %.0f s.%n", whole.seconds());
  }

  /** etcd needs no warm-up, so it gets none if the load has had one with our server. */
  private void enter(Contestant contestant) throws IOException {
    RecipeServer server =
        DelayedLink.before(RecipeServer.start(contestant, plan.etcd()), plan.roundTrip());
    stops.push(server.stop());
    if (contestant == Contestant.ETCD && !entrants.isEmpty()) {
      entrants.add(new Entrant(contestant, server, entrants.get(0).load(), new ArrayList<>()));
      return;
    }
    LoadProcess load = LoadProcess.of(contestant);
    stops.push(load::close);
    Entrant entrant = new Entrant(contestant, server, load, new ArrayList<>());
    entrants.add(entrant);
    for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
      for (RecipeLine line : plan.lines()) {
        entrant.measure("warm-up", line, plan.warmUp().dividedBy(WARM_UP_PASSES));
      }
    }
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

  /** One table for each contestant, with the ratios to Curator, or else to our plain calls. */
  private void printTables() {
    Entrant reference =
        entrants.stream()
            .filter(entrant -> entrant.who() == Contestant.CURATOR)
            .findAny()
            .orElse(entrants.get(0));
    if (entrants.size() == 1) {
      print(entrants);
    }
    for (Entrant entrant : entrants) {
      if (entrant.who() != reference.who()) {
        print(List.of(entrant, reference));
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
