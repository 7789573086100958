package io.cornerstone.recipes.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All lines that the history of a job has ever had, and the rules that they must follow. */
record Ledger(String job, List<HistoryLine> lines) {
  /** Reads all earlier versions of the histories, which must not be compacted. */
  static CompletableFuture<List<KeyValue>> readAllVersions(Client client) {
    return client
        .kv()
        .get(JobKeys.allLive(""))
        .thenApply(live -> live.kvs().stream().mapToLong(KeyValue::createRevision).min())
        .thenCompose(firstJob -> readVersions(client, firstJob.orElseThrow()));
  }

  private static CompletableFuture<List<KeyValue>> readVersions(Client client, long from) {
    String last = JobKeys.ROOT + "history/end";
    List<KeyValue> puts = Collections.synchronizedList(new ArrayList<>());
    CompletableFuture<List<KeyValue>> all = new CompletableFuture<>();
    Watcher watcher =
        client
            .watch()
            .range(KeyRange.prefix(JobKeys.ROOT + "history/"))
            .from(from)
            .listen(event -> {
              puts.add(((WatchEvent.Put) event).kv());
              if (event.key().utf8().equals(last)) {
                all.complete(puts);
              }
            });
    return client
        .kv()
        .put(last, "")
        .thenCompose(put -> all)
        .whenComplete((a, b) -> watcher.close());
  }

  static Ledger of(String job, List<KeyValue> versions) {
    List<HistoryLine> lines = new ArrayList<>();
    for (HistoryLine line : HistoryLine.of(JobKeys.named(job), versions)) {
      if (lines.isEmpty() || !movesTheEnd(line, lines.get(0))) {
        lines.add(0, line);
      } else {
        lines.set(0, line); // The first end time has decided whether a shutdown counts.
      }
    }
    return new Ledger(job, lines);
  }

  /** The line of a stuck run is written again when the work returns. */
  private static boolean movesTheEnd(HistoryLine earlier, HistoryLine later) {
    return (earlier.outcome() == Outcome.TIMED_OUT || isShutdown(earlier))
        && earlier.withEnd(later.endedAt()).equals(later);
  }

  private static boolean isShutdown(HistoryLine line) {
    return line.detail().startsWith("the instance was shut down")
        || line.detail().startsWith("failed during a shutdown");
  }

  /** The attempts of each due time count up, and end when the options say so. */
  void checkAttempts(JobOptions options, Duration period) {
    TreeMap<Instant, List<HistoryLine>> byTime = attempts();
    assertThat(byTime).as(job).isNotEmpty();
    byTime.forEach((time, attempts) -> {
      int cutOffs = 0;
      int shutdowns = 0;
      int failures = 0;
      boolean isOver = false;
      for (HistoryLine line : attempts) {
        assertThat(isOver).as("%s ran again: %s", job, attempts).isFalse();
        assertThat(line.attempt())
            .as("%s: %s", job, attempts)
            .isEqualTo(cutOffs + shutdowns + failures + 1);
        if (isShutdown(line)
            && options.repeats() > 0
            && line.endedAt().isBefore(time.plus(period))) {
          shutdowns++;
          continue;
        }
        isOver =
            switch (line.outcome()) {
              case CUT_OFF -> ++cutOffs > options.repeats();
              case FAILED, TIMED_OUT -> ++failures > options.retries();
              default -> true;
            };
      }
      assertThat(isOver || time.equals(byTime.lastKey()))
          .as("%s was not repeated: %s", job, attempts)
          .isTrue();
    });
  }

  /** Each multiple of a period has run or is recorded as missed, and never both. */
  void checkNoTimeIsLost(Duration period) {
    Map<Instant, List<HistoryLine>> ran = attempts();
    List<HistoryLine> scheduled = lines.stream().filter(line -> !line.isManual()).toList();
    Instant last = scheduled.getLast().scheduledAt();
    long millis = period.toMillis();
    Instant first =
        Instant.ofEpochMilli((scheduled.get(0).scheduledAt().toEpochMilli() / millis + 1) * millis);
    Stream.iterate(first, time -> !time.isAfter(last), time -> time.plus(period))
        .forEach(time ->
            assertThat(missedLines(time) + (ran.containsKey(time) ? 1 : 0))
                .as("the lines of %s for %s in %s", job, time, lines)
                .isEqualTo(1));
  }

  private long missedLines(Instant time) {
    return lines.stream()
        .filter(line -> !line.scheduledAt().isAfter(time))
        .filter(line -> line.missedUntil().filter(until -> !until.isBefore(time)).isPresent())
        .count();
  }

  private TreeMap<Instant, List<HistoryLine>> attempts() {
    return lines.stream()
        .filter(line -> line.outcome() != Outcome.MISSED && !line.isManual())
        .collect(
            Collectors.groupingBy(HistoryLine::scheduledAt, TreeMap::new, Collectors.toList()));
  }

  /** The lines of runs, as "due time, attempt, instance". */
  List<String> runs(Outcome... outcomes) {
    return lines.stream()
        .filter(line -> List.of(outcomes).contains(line.outcome()))
        .map(line -> line.scheduledAt() + " " + line.attempt() + " " + line.instance())
        .toList();
  }
}
