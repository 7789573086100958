package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.CommandLine;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Runs {@link TimerLoad} with our timers and with db-scheduler, each in a new JVM and on a new
 * server that syncs its log to disk.
 *
 * <pre>
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.recipes.TimerComparison --etcd target/etcd/etcd
 * </pre>
 */
public final class TimerComparison {
  private static final Path PEER_JAR =
      Path.of("benchmarks/baselines/db-scheduler/target/peer-db-scheduler.jar");
  private static final String PEER = "io.cornerstone.benchmarks.dbscheduler.DbSchedulerTimers";
  private static final String USAGE =
      """
      Usage: TimerComparison
        --contestants LIST  of cornerstone, etcd and db-scheduler, each also with -tuned, and etcd-old (all)
        --etcd PATH         the program (target/etcd/etcd)
        --postgres PATH     the directory with initdb (/usr/lib/postgresql/15/bin)
        --round-trip MILLIS of a link before each server (0: no link)
        --timers N          that are set for the next day (100000)
        --earlier-runs N    whose deleted keys the store of etcd-old has (200000)
        --threads N         that run the handler (10, the default of db-scheduler)
        --prefetch N        timers that a tuned contestant takes beyond its threads (300)
        --instances N       of ours in one JVM, each with its own connection and threads (1)
        --at-once N         timers that are due at the same time (10000)\
      """;

  private enum Scheduler {
    CORNERSTONE("Cornerstone"),
    CORNERSTONE_TUNED("Cornerstone, with a prefetch"),
    ETCD("our timers on etcd"),
    ETCD_TUNED("our timers on etcd, with a prefetch"),
    ETCD_OLD("our timers on an old etcd"),
    DB_SCHEDULER("db-scheduler"),
    DB_SCHEDULER_TUNED("db-scheduler, tuned");

    final String title;

    Scheduler(String title) {
      this.title = title;
    }

    String argument() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isOurs() {
      return this != DB_SCHEDULER && this != DB_SCHEDULER_TUNED;
    }

    boolean isTuned() {
      return this == CORNERSTONE_TUNED || this == ETCD_TUNED || this == DB_SCHEDULER_TUNED;
    }

    Contestant server() {
      return this == ETCD || this == ETCD_TUNED || this == ETCD_OLD
          ? Contestant.ETCD
          : Contestant.CORNERSTONE;
    }
  }

  private final List<Scheduler> schedulers;
  private final Path etcd;
  private final Path postgres;
  private final Duration roundTrip;
  private final int timers;
  private final int atOnce;
  private final int threads;
  private final int prefetch;
  private final int instances;
  private final int earlierRuns;

  private TimerComparison(String[] words) {
    CommandLine arguments =
        new CommandLine(
            List.of(
                "--contestants",
                "--etcd",
                "--postgres",
                "--timers",
                "--at-once",
                "--threads",
                "--prefetch",
                "--instances",
                "--earlier-runs",
                "--round-trip"),
            words);
    this.schedulers = arguments.select("--contestants", Scheduler.values(), Scheduler::argument);
    this.etcd = Path.of(arguments.text("--etcd", "target/etcd/etcd")).toAbsolutePath();
    this.postgres =
        Path.of(arguments.text("--postgres", "/usr/lib/postgresql/15/bin")).toAbsolutePath();
    this.roundTrip = DelayedLink.roundTrip(arguments);
    this.timers = arguments.count("--timers", 100_000);
    this.atOnce = arguments.count("--at-once", 10_000);
    this.threads = arguments.count("--threads", 10);
    this.prefetch = arguments.count("--prefetch", 300);
    this.instances = arguments.count("--instances", 1);
    this.earlierRuns = arguments.count("--earlier-runs", 200_000);
    for (Scheduler one : schedulers) {
      if (one.isOurs()) {
        RecipeServer.requirePrograms(one.server(), etcd);
      } else if (!Files.exists(PEER_JAR) || !Files.exists(postgres.resolve("initdb"))) {
        throw new IllegalArgumentException(
            "db-scheduler needs " + PEER_JAR + " and " + postgres.resolve("initdb"));
      }
    }
  }

  /** Runs the comparison in the root of a checkout. */
  public static void main(String[] words) throws IOException {
    TimerComparison comparison;
    try {
      comparison = new TimerComparison(words);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(USAGE);
      System.exit(2);
      return;
    }
    System.out.printf(
        "| | sets per second | delay, median (ms) | delay, 99 %% (ms) | %,d at once: runs per second"
            + " | the last after (s) | a second burst: runs per second |%n|---|---:|---:|---:|---:|---:|---:|%n",
        comparison.atOnce);
    for (Scheduler one : comparison.schedulers) {
      System.out.println("| " + one.title + comparison.measure(one).replace(" ", " | ") + " |");
    }
  }

  /** The results, each after a space. */
  private String measure(Scheduler one) throws IOException {
    RecipeServer server =
        DelayedLink.before(
            one.isOurs() ? RecipeServer.start(one.server(), etcd) : PostgresServer.start(postgres),
            roundTrip);
    try {
      if (one == Scheduler.ETCD_OLD) {
        TimerHistory.write(server.endpoint(), CornerstoneTimers.NAME, earlierRuns);
      }
      List<String> command =
          LoadProcess.java(
              "-XX:+UseG1GC",
              LoadProcess.ONLY_ERRORS,
              "-Dprefetch=" + (one.isTuned() ? prefetch : 0),
              "-Dinstances=" + instances,
              "-cp",
              one.isOurs() ? System.getProperty("java.class.path") : PEER_JAR.toString(),
              one.isOurs() ? CornerstoneTimers.class.getName() : PEER,
              server.endpoint(),
              Integer.toString(timers),
              Integer.toString(atOnce),
              Integer.toString(threads));
      Process load =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      return load.inputReader(StandardCharsets.UTF_8).lines().toList().stream()
          .filter(line -> line.startsWith(TimerLoad.RESULT))
          .findFirst()
          .orElseThrow(() -> new IllegalStateException("the load has failed for " + one.argument()))
          .substring(TimerLoad.RESULT.length());
    } finally {
      server.stop().run();
    }
  }
}
