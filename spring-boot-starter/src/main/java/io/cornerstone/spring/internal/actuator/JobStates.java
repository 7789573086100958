package io.cornerstone.spring.internal.actuator;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Adds to the entries of jobs what the cluster knows of them. An outage costs one short wait. */
record JobStates(Supplier<Coordinator> coordinator)
    implements UnaryOperator<List<Map<String, Object>>> {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  @Override
  public List<Map<String, Object>> apply(List<Map<String, Object>> jobs) {
    List<CompletableFuture<Map<String, Object>>> reads = jobs.stream().map(this::read).toList();
    return reads.stream().map(Waiting::join).toList();
  }

  private CompletableFuture<Map<String, Object>> read(Map<String, Object> job) {
    JobKeys keys = JobKeys.named(String.valueOf(job.get("name")));
    return coordinator
        .get()
        .client()
        .kv()
        .withTimeout(TIMEOUT)
        .get(keys.live())
        .handle((found, failure) -> {
          Map<String, Object> entry = new LinkedHashMap<>(job);
          if (failure != null) {
            entry.put("error", String.valueOf(Failures.unwrap(failure).getMessage()));
          } else {
            JobView.of(keys, found.kvs()).ifPresent(view -> add(view, entry));
          }
          return entry;
        });
  }

  private static void add(JobView view, Map<String, Object> entry) {
    entry.put("paused", view.isPaused());
    view.nextRun().ifPresent(time -> entry.put("nextRun", time));
    view.runningOn().ifPresent(instance -> entry.put("runningOn", instance));
    view.lastOutcome().ifPresent(outcome -> entry.put("lastOutcome", outcome.name()));
    view.lastSuccess().ifPresent(time -> entry.put("lastSuccess", time));
  }
}
