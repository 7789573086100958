package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.CommandLine;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Measures how fast partitions move, and how much of its rate a rate limiter grants, on our server
 * or on etcd. The server has one member that syncs its log to disk.
 *
 * <pre>
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.recipes.SharedWorkBenchmark --etcd target/etcd/etcd
 * </pre>
 */
public final class SharedWorkBenchmark {
  private static final String USAGE =
      """
      Usage: SharedWorkBenchmark
        --etcd PATH   runs on this etcd, and not on our server
        --rounds N    of joins, leaves and kills, after one to warm up (3)
        --seconds N   for the rate limiter, after five to warm up (10)\
      """;

  private SharedWorkBenchmark() {}

  /** Runs the benchmark in the root of a checkout. */
  public static void main(String[] words) throws IOException, InterruptedException {
    Contestant contestant;
    Path etcd;
    int rounds;
    Duration duration;
    try {
      CommandLine arguments = new CommandLine(List.of("--etcd", "--rounds", "--seconds"), words);
      String path = arguments.text("--etcd", "");
      contestant = path.isEmpty() ? Contestant.CORNERSTONE : Contestant.ETCD;
      etcd = Path.of(path).toAbsolutePath();
      rounds = arguments.count("--rounds", 3);
      duration = Duration.ofSeconds(arguments.count("--seconds", 10));
      RecipeServer.requirePrograms(contestant, etcd);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(USAGE);
      System.exit(2);
      return;
    }
    RecipeServer server = RecipeServer.start(contestant, etcd);
    try {
      System.out.printf("| | %s |%n|---|---:|%n", contestant.title());
      LimiterLoad.Result rate =
          LimiterLoad.measure(server.endpoint(), 2_000, Duration.ofSeconds(5), duration);
      row("rate limiter, permits granted", "%.1f %%", 100 * rate.shareGranted());
      row("rate limiter, writes per permit", "%.3f", rate.writesPerPermit());
      row("rate limiter, requests per permit", "%.3f", rate.requestsPerPermit());
      moves(server.endpoint(), rounds);
    } finally {
      server.stop().run();
    }
  }

  private static void moves(String endpoint, int rounds) {
    try (PartitionLoad load = new PartitionLoad(endpoint, 1_024, 8)) {
      var _ = load.round();
      List<PartitionLoad.Round> results = Stream.generate(load::round).limit(rounds).toList();
      slowest("partitions, slowest orderly leave", results, PartitionLoad.Round::leaveSeconds);
      slowest("partitions, slowest join", results, PartitionLoad.Round::joinSeconds);
      slowest("partitions, slowest kill, after the TTL", results, PartitionLoad.Round::killSeconds);
    }
  }

  private static <T> void slowest(String title, List<T> results, ToDoubleFunction<T> seconds) {
    row(title, "%.0f ms", 1_000 * results.stream().mapToDouble(seconds).max().orElseThrow());
  }

  private static void row(String title, String format, double value) {
    System.out.printf("| %s | %s |%n", title, String.format(Locale.ROOT, format, value));
  }
}
