package io.cornerstone.cli.ctl.recipes;

import io.cornerstone.cli.inspect.DeadItem;
import io.cornerstone.cli.inspect.DelayedItems;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.internal.operator.TimerControl;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Describes timers and delayed items for a person. Pure. */
public final class TimerText {
  private final Times times;
  private final boolean hasBorders;

  TimerText(Times times, boolean hasBorders) {
    this.times = times;
    this.hasBorders = hasBorders;
  }

  String state(Recipe.Timers timers) {
    return "%d set, %d due, %d running, %d dead"
            .formatted(timers.count(), timers.due(), timers.holders().size(), timers.dead())
        + (timers.paused() > 0 ? ", " + timers.paused() + " paused" : "")
        + timers
            .next()
            .filter(times.now()::isBefore)
            .map(at -> "; next " + times.due(at))
            .orElse("")
        + (timers.lacksHandler() ? "; no handler" : "");
  }

  /** One row for each timer. */
  public String list(List<TimerControl.Entry> timers) {
    Rows rows = new Rows("KEY", "SCHEDULE", "NEXT RUN", "RETRY", "PAYLOAD", "DEAD LETTER", "ERROR");
    for (TimerControl.Entry timer : timers) {
      TimerState state = timer.state();
      ZoneId zone = ScheduleText.zone(state.schedule());
      rows.add(
          timer.key(),
          ScheduleText.display(state.schedule()),
          nextRun(state),
          state.retryAt().map(times::due).orElse(""),
          RecipeText.value(state.payload()),
          state.deadLetter().map(time -> Times.exact(time, zone)).orElse(""),
          error(state.failure()));
    }
    return rows.text(hasBorders);
  }

  private String nextRun(TimerState state) {
    return state.isPaused()
        ? "paused" + state.replay().map(time -> "; one run " + times.due(time)).orElse("")
        : state.runAt().map(times::due).orElse("");
  }

  /** One row for each item. */
  public String delayed(List<DelayedItems.Delayed> items) {
    Rows rows = new Rows("ID", "DUE", "DELIVERIES", "PAYLOAD", "ERROR");
    for (DelayedItems.Delayed item : items) {
      DeadItem content = item.content();
      rows.add(
          content.item().id(),
          times.due(item.dueAt()),
          Long.toString(content.item().deliveries()),
          RecipeText.value(content.payload()),
          error(content.failure()));
    }
    return rows.text(hasBorders);
  }

  private static String error(Optional<StoredFailure> failure) {
    return failure.flatMap(last -> last.error().lines().findFirst()).orElse("");
  }
}
