package io.cornerstone.cli.inspect;

import io.cornerstone.cli.inspect.WorkProblem.Kind;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.operator.QueueMeter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How late the work of a queue or of timers is, and why. Pure.
 *
 * @param waitingSince since when the work that has waited longest is due
 * @param dueTimes since when the taken items are due, by their ids, as far as that is known
 */
public record Progress(
    Optional<Instant> waitingSince, Map<String, Instant> dueTimes, List<WorkProblem> problems) {
  static final Progress NONE = new Progress(Optional.empty(), Map.of(), List.of());

  /** A timer should run at its time, whereas a queue exists to let work wait. */
  private static final Duration TIMER_LATENESS_MAX = Duration.ofMinutes(1);

  private static final Duration ITEM_LATENESS_MAX = Duration.ofMinutes(5);

  /** How long a handler may take to return after its interrupt, before it is called stuck. */
  private static final Duration STOPPING_MAX = Duration.ofSeconds(10);

  /**
   * What was read of the work.
   *
   * @param firstDueDelayed the due time of the first delayed item, if that time has come
   * @param nextRuns for the items of running timers, the due time that follows the run
   */
  record Facts(
      boolean isOfTimers,
      List<Participant> participants,
      List<QueueMeter.Item> front,
      Optional<Instant> firstDueDelayed,
      List<StuckRun> stuck,
      Map<String, Instant> nextRuns) {}

  static Progress of(Facts facts, Instant now) {
    Map<String, Instant> dueTimes = new HashMap<>();
    List<Instant> waits = new ArrayList<>(facts.firstDueDelayed().stream().toList());
    for (QueueMeter.Item item : facts.front()) {
      item.dueAt().ifPresent(item.isTaken() ? at -> dueTimes.put(item.id(), at) : waits::add);
    }
    Optional<Instant> waitingSince = waits.stream().min(Comparator.naturalOrder());
    Instant late = now.minus(facts.isOfTimers() ? TIMER_LATENESS_MAX : ITEM_LATENESS_MAX);

    List<WorkProblem> problems = new ArrayList<>();
    stuck(facts, now.minus(STOPPING_MAX)).ifPresent(problems::add);
    if (waitingSince.filter(late::isAfter).isPresent() && hasHandler(facts)) {
      problems.add(new WorkProblem(Kind.OVERDUE, waitingSince, List.of(), names(busy(facts))));
    }
    if (problems.isEmpty()) { // Behind a backlog every run is late, also a short one.
      overrunning(facts, late).ifPresent(problems::add);
    }
    suspects(facts).ifPresent(problems::add);
    return new Progress(waitingSince, Map.copyOf(dueTimes), List.copyOf(problems));
  }

  /** Since when the item that a participant has taken is due. */
  public Optional<Instant> dueAt(Participant one) {
    return one.itemId().map(dueTimes::get);
  }

  private static boolean hasHandler(Facts facts) {
    return facts.participants().stream().anyMatch(one -> !one.mode().equals("producer"));
  }

  /** The oldest delivery comes first, because it is the likeliest to hang. */
  private static List<Participant> busy(Facts facts) {
    return facts.participants().stream().filter(one -> one.itemId().isPresent()).toList();
  }

  private static List<String> names(List<Participant> participants) {
    return participants.stream()
        .map(one -> one.identity().map(ProcessNames::of).orElse("session " + one.session().hex()))
        .distinct()
        .toList();
  }

  private static String label(String itemId) {
    return TimerKeys.keyOf(itemId).orElse(itemId);
  }

  private static Optional<WorkProblem> stuck(Facts facts, Instant before) {
    List<StuckRun> runs =
        facts.stuck().stream()
            .filter(run -> run.timedOutAt().isBefore(before))
            .sorted(Comparator.comparing(StuckRun::timedOutAt))
            .toList();
    return runs.stream()
        .findFirst()
        .map(first ->
            new WorkProblem(
                Kind.STUCK,
                Optional.of(first.timedOutAt()),
                runs.stream().map(run -> label(run.itemId())).distinct().toList(),
                runs.stream().map(StuckRun::worker).distinct().toList()));
  }

  /** Finds the running timers whose next due times lie before a limit. */
  private static Optional<WorkProblem> overrunning(Facts facts, Instant limit) {
    Map<String, Instant> times = facts.nextRuns();
    List<Participant> runs =
        busy(facts).stream()
            .filter(one -> one.itemId().map(times::get).filter(limit::isAfter).isPresent())
            .toList();
    List<String> ids = runs.stream().flatMap(one -> one.itemId().stream()).toList();
    return ids.stream()
        .map(times::get)
        .min(Comparator.naturalOrder())
        .map(since ->
            new WorkProblem(
                Kind.OVERRUNNING,
                Optional.of(since),
                ids.stream().map(Progress::label).toList(),
                names(runs)));
  }

  private static Optional<WorkProblem> suspects(Facts facts) {
    List<String> items =
        facts.front().stream().filter(Progress::isSuspect).map(item -> label(item.id())).toList();
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(new WorkProblem(Kind.SUSPECT, Optional.empty(), items, List.of()));
  }

  /** A delivery that is in progress has not reported its end either, but is no death. */
  private static boolean isSuspect(QueueMeter.Item item) {
    DeliveryCount count = DeliveryCount.of(item.entry().value());
    int deaths = count.unreported() - (item.isTaken() ? 1 : 0);
    return new DeliveryCount(count.deliveries(), deaths).isSuspect(delivery -> false);
  }
}
