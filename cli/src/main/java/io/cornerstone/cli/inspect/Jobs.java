package io.cornerstone.cli.inspect;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads scheduled jobs. The keys of a job have a common root between the application's key prefix
 * and the job's name. Operators name a job as all other recipes, by prefix and name in one text, so
 * that text is split at each position.
 */
final class Jobs {
  private static final int KEY_PREFIX_CHARS_MAX = 128;

  private Jobs() {}

  /** The jobs that can have a name. */
  static List<RecipeId> named(String name) {
    return IntStream.range(0, Math.min(name.length(), KEY_PREFIX_CHARS_MAX + 1))
        .filter(at -> !Character.isLowSurrogate(name.charAt(at)))
        .mapToObj(at -> new RecipeId(RecipeId.Shape.JOB, name, name.substring(0, at)))
        .toList();
  }

  /** Where the jobs can be whose names start with a text, but whose keys do not. */
  static List<String> folders(String start) {
    return named(start).stream()
        .map(RecipeId::jobKeys)
        .map(job -> JobKeys.allLive(job.prefix()).key().utf8() + job.name())
        .filter(folder -> !folder.startsWith(start))
        .toList();
  }

  /** A line for a time that had not come yet only says that the schedule has changed. */
  static boolean hasMissed(List<HistoryLine> newestFirst) {
    return newestFirst.stream()
        .takeWhile(line -> line.outcome() == JobRecord.Outcome.MISSED)
        .anyMatch(line -> !line.scheduledAt().isAfter(line.endedAt()));
  }

  static Optional<HistoryLine> lastRun(List<HistoryLine> newestFirst) {
    return newestFirst.stream()
        .filter(line -> line.outcome() != JobRecord.Outcome.MISSED)
        .findFirst();
  }

  /** The start of the run that has the job. Its outcome may be in the history already. */
  static Optional<Instant> runningSince(JobView job, List<HistoryLine> newestFirst) {
    return job.attempt()
        .map(JobState.Attempt::startedAt)
        .or(() -> lastRun(newestFirst).map(HistoryLine::startedAt))
        .filter(start -> job.runningOn().isPresent());
  }

  static CompletableFuture<Optional<Recipe>> read(
      Client client, RecipeId id, Instant now, boolean isDetail) {
    JobKeys job = id.jobKeys();
    return client
        .txn()
        .then(Op.get(job.live()), Op.get(job.history()))
        .commit()
        .thenApply(keys -> {
          List<KeyValue> all = keys.get(0).kvs();
          List<HistoryLine> lines = HistoryLine.of(job, keys.get(1).kvs());
          int missed =
              (int)
                  lines.stream()
                      .takeWhile(line -> line.outcome() == JobRecord.Outcome.MISSED)
                      .count();
          List<HistoryLine> kept = isDetail ? lines : lines.stream().limit(missed + 1L).toList();
          return JobView.of(job, all)
              .map(view ->
                  new Recipe.Job(
                      id,
                      view,
                      JobCondition.of(view, lines, now),
                      kept,
                      participants(job, all),
                      keys.revision()));
        });
  }

  private static List<Participant> participants(JobKeys job, List<KeyValue> live) {
    List<KeyValue> own =
        live.stream().filter(kv -> JobKeys.of(kv.key()).equals(Optional.of(job))).toList();
    List<KeyValue> state = own.stream().filter(kv -> kv.key().equals(job.state())).toList();
    List<Participant> all = new ArrayList<>();
    for (KeyValue kv : own.stream().filter(one -> !one.lease().isNone()).toList()) {
      // With the state and one more key, the job's own decoder tells what that key stands for.
      JobView alone =
          JobView.of(job, Stream.concat(state.stream(), Stream.of(kv)).toList()).orElseThrow();
      alone
          .runningOn()
          .ifPresent(name ->
              all.add(Participant.instance(kv, name, Participant.Role.HOLDER, Optional.empty())));
      alone
          .instances()
          .forEach(name ->
              all.add(Participant.instance(kv, name, Participant.Role.MEMBER, Optional.empty())));
    }
    all.sort(Comparator.comparingLong(Participant::token));
    return List.copyOf(all);
  }
}
