package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.recipes.timer.internal.TimerStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The calls and the runs of a simulation, and the guarantees that they must meet. */
final class TimerLedger {
  private static final long UNKNOWN = Long.MAX_VALUE;

  /** A set, or without a payload a cancel. Its begin and end are numbers of events. */
  static final class Call {
    final String key;
    final String payload;
    final long begin;
    long end = UNKNOWN;
    long laterRevision = UNKNOWN; // Of a read after the end.

    Call(String key, String payload, long begin) {
      this.key = key;
      this.payload = payload;
      this.begin = begin;
    }
  }

  /** An attempt. Its token is the revision of its claim, and its start by the handler's clock. */
  record Run(String key, String payload, Instant scheduledAt, Instant start, long token) {}

  final List<String> faults = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<Run> started = new ArrayList<>();
  private final List<Run> handled = new ArrayList<>();
  private final Map<String, Instance> runningOn = new HashMap<>();
  private final Set<Instance> paused = new HashSet<>();
  private long events;

  /** A null schedule cancels. The future never fails. */
  CompletableFuture<?> call(Client client, String key, @Nullable Schedule schedule) {
    TimerStore store = new TimerStore(client, KEYS);
    Call call = new Call(key, schedule == null ? "" : "v" + calls.size(), ++events);
    calls.add(call);
    return (schedule == null ? store.cancel(key) : store.set(key, schedule, Bytes.of(call.payload)))
        .thenCompose(before -> {
          call.end = ++events;
          return client.kv().get("any");
        })
        .thenAccept(read -> call.laterRevision = read.revision())
        .handle((done, failure) -> true);
  }

  /** Its runs may go on after its session. */
  void paused(Instance instance) {
    paused.add(instance);
  }

  Run began(Instance instance, TimerRun<String> timer) {
    Run run =
        new Run(
            timer.key(),
            timer.payload(),
            timer.scheduledAt(),
            instance.now(),
            timer.hold().fencingToken());
    started.add(run);
    if (run.start().isBefore(run.scheduledAt())) {
      faults.add("early: " + run);
    }
    Instance other = runningOn.put(run.key(), instance);
    if (other != null
        && other.process().isRunning()
        && !paused.contains(other)
        && !paused.contains(instance)) {
      faults.add("beside a run on " + other.name() + ": " + run);
    }
    return run;
  }

  void ended(Instance instance, Run run) {
    runningOn.remove(run.key(), instance);
  }

  void handled(Run run) {
    handled.add(run);
  }

  void checkNoRunWasClaimedAfterALaterCall() {
    for (Call call : calls) {
      long replaced =
          calls.stream()
              .filter(later -> later.key.equals(call.key) && later.begin > call.end)
              .mapToLong(later -> later.laterRevision)
              .min()
              .orElse(UNKNOWN);
      assertThat(started)
          .noneMatch(run -> run.payload().equals(call.payload) && run.token() > replaced);
    }
  }

  /** Of the sets that have begun after all other calls for their key had ended. */
  void checkEachLastSetWasHandled() {
    List<String> last =
        calls.stream()
            .filter(call -> !call.payload.isEmpty() && call.end != UNKNOWN)
            .filter(call ->
                calls.stream()
                    .noneMatch(other ->
                        other != call && other.key.equals(call.key) && other.end > call.begin))
            .map(call -> call.payload)
            .toList();
    assertThat(handled).extracting(Run::payload).containsAll(last);
  }

  /** Only times that had passed at the start of an earlier run have no run of their own. */
  void checkNoTimeIsLost(String key, Schedule schedule, Instant until) {
    TreeMap<Instant, Instant> lastStarts = new TreeMap<>();
    started.stream()
        .filter(run -> run.key().equals(key))
        .forEach(run ->
            lastStarts.merge(run.scheduledAt(), run.start(), (a, b) -> a.isAfter(b) ? a : b));
    assertThat(lastStarts.lastKey()).as(key).isAfter(until);
    lastStarts
        .headMap(until)
        .forEach((due, start) -> {
          assertThat(handled)
              .anyMatch(run -> run.key().equals(key) && run.scheduledAt().equals(due));
          assertThat(lastStarts.higherKey(due))
              .as(key)
              .isBeforeOrEqualTo(schedule.next(start).orElseThrow());
        });
  }
}
