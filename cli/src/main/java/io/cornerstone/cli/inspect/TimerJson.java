package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.RecipeJson.addBytes;
import static io.cornerstone.cli.inspect.RecipeJson.addTime;

import com.google.gson.JsonObject;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.internal.operator.TimerControl;
import io.cornerstone.recipes.timer.internal.layout.TimerState;

/** The JSON of timers and delayed items, by the rules of {@link RecipeJson}. */
public final class TimerJson {
  private TimerJson() {}

  static JsonObject of(Recipe.Timers timers) {
    JsonObject json = new JsonObject();
    json.addProperty("count", timers.count());
    json.addProperty("due", timers.due());
    json.addProperty("dead", timers.dead());
    json.addProperty("paused", timers.paused());
    json.addProperty("lacksHandler", timers.lacksHandler());
    addTime(json, "nextAt", timers.next());
    return json;
  }

  public static JsonObject of(TimerControl.Entry timer) {
    TimerState state = timer.state();
    JsonObject json = new JsonObject();
    json.addProperty("key", timer.key());
    json.addProperty("schedule", ScheduleText.display(state.schedule()));
    addBytes(json, "payload", state.payload());
    json.addProperty("paused", state.isPaused());
    addTime(json, "nextRun", state.runAt());
    addTime(json, "retryAt", state.retryAt());
    addTime(json, "deadLetter", state.deadLetter());
    state.failure().ifPresent(failure -> json.add("lastFailure", RecipeJson.failure(failure)));
    return json;
  }

  public static JsonObject of(DelayedItems.Delayed item) {
    JsonObject json = RecipeJson.of(item.content());
    json.remove("cause");
    json.addProperty("dueAt", item.dueAt().toString());
    return json;
  }
}
