package io.cornerstone.cli.inspect;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads which due times wait for the end of a run, since a timer has one run at a time. */
final class RunningTimers {
  private static final int READS_MAX = 16;

  private RunningTimers() {}

  /**
   * Returns the due time that follows each run, by the id of its item; empty for an ordinary queue.
   *
   * @param participants with the oldest delivery first
   */
  static CompletableFuture<Map<String, Instant>> nextRuns(
      Client client, QueueKeys layout, List<Participant> participants, long revision) {
    List<Participant> runs =
        participants.stream().filter(one -> one.itemId().isPresent()).limit(READS_MAX).toList();
    List<String> ids = runs.stream().flatMap(one -> one.itemId().stream()).toList();
    if (!layout.isOfTimers() || ids.isEmpty()) {
      return CompletableFuture.completedFuture(Map.of());
    }
    GetOptions then = GetOptions.DEFAULT.withRevision(revision);
    return client
        .txn()
        .then(ids.stream().map(id -> Op.get(layout.content(id), then)).toList())
        .commit()
        .thenApply(found -> {
          Map<String, Instant> times = new HashMap<>();
          for (int i = 0; i < ids.size(); i++) {
            String id = ids.get(i);
            Instant joined = runs.get(i).requestedAt().orElse(Instant.MIN);
            found
                .get(i)
                .first()
                .flatMap(kv -> TimerState.decode(kv.value()))
                .flatMap(state -> nextRun(state, joined))
                .ifPresent(time -> times.put(id, time));
          }
          return times;
        });
  }

  /**
   * A run covers all times that were due at its start, which no key tells.
   *
   * @param joined when the instance began to take timers; the run has not started earlier
   */
  static Optional<Instant> nextRun(TimerState state, Instant joined) {
    if (state.isPaused()) {
      return Optional.empty(); // Its due times wait for the end of the pause.
    } else if (state.item().filter(TimerState.Item::isOutdated).isPresent()) {
      return state.runAt(); // The timer was set or cancelled during the run.
    } else if (state.replay().isPresent()) {
      return state.due();
    }
    try {
      return state
          .due()
          .map(due -> due.isBefore(joined) ? joined : due)
          .flatMap(ScheduleText.parse(state.schedule())::next);
    } catch (IllegalArgumentException unknownSchedule) {
      return Optional.empty();
    }
  }
}
