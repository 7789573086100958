package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.RecipeJson.addText;
import static io.cornerstone.cli.inspect.RecipeJson.addTime;
import static io.cornerstone.cli.inspect.RecipeJson.array;

import com.google.gson.JsonObject;
import io.cornerstone.recipes.internal.layout.OnceRecord;
import io.cornerstone.recipes.internal.layout.PartitionFailures;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobView;

/** The part of {@link RecipeJson} for jobs, partitions, rate limiters and work that runs once. */
final class WorkJson {
  private WorkJson() {}

  static void addTo(JsonObject json, Recipe recipe) {
    switch (recipe) {
      case Recipe.Job job -> json.add("job", job(job));
      case Recipe.Partitions partitions -> json.add("partitions", partitions(partitions));
      case Recipe.Timers timers -> json.add("timers", TimerJson.of(timers));
      case Recipe.Limiter limiter -> json.add("limiter", limiter(limiter));
      case Recipe.Once once when once.completion().isPresent() -> {
        addText(json, "completedBy", once.completion().get().instance());
        addTime(json, "completedAt", once.completion().map(OnceRecord::completed));
      }
      case Recipe.Once _, Recipe.Line _, Recipe.Queue _ -> {}
    }
  }

  private static JsonObject job(Recipe.Job job) {
    JobView view = job.view();
    JsonObject json = new JsonObject();
    json.addProperty("schedule", Phrases.schedule(view));
    json.addProperty("scheduleText", ScheduleText.display(view.schedule()));
    json.addProperty("zone", Phrases.zone(job.zone()));
    json.addProperty("state", Phrases.of(job.condition()));
    addText(json, "explanation", job.condition().explanation());
    json.addProperty("needsAttention", job.needsAttention());
    json.addProperty("paused", view.isPaused());
    json.addProperty("requested", view.isRequested());
    addTime(json, "nextRun", view.nextRun());
    addText(
        json,
        "nextRunText",
        view.nextRun().map(time -> Phrases.localTime(time, job.zone())).orElse(""));
    addTime(json, "lastSuccess", view.lastSuccess());
    addText(
        json,
        "lastSuccessText",
        view.lastSuccess().map(time -> Phrases.localTime(time, job.zone())).orElse(""));
    addText(json, "runningOn", view.runningOn().orElse(""));
    addTime(json, "runningSince", job.runningSince());
    view.runningOn().ifPresent(instance -> json.addProperty("runToken", view.runToken()));
    view.attempt().ifPresent(attempt -> json.add("attempt", attempt(attempt)));
    job.failure().ifPresent(line -> json.add("failure", line(job, line)));
    json.addProperty("instanceCount", view.instances().size());
    if (!job.history().isEmpty()) {
      json.add("history", array(job.history(), line -> line(job, line)));
    }
    return json;
  }

  private static JsonObject attempt(JobState.Attempt attempt) {
    JsonObject json = new JsonObject();
    json.addProperty("scheduledAt", attempt.scheduledAt().toString());
    json.addProperty("number", attempt.number());
    json.addProperty("startedAt", attempt.startedAt().toString());
    return json;
  }

  private static JsonObject line(Recipe.Job job, HistoryLine line) {
    JsonObject json = new JsonObject();
    json.addProperty("scheduledAt", line.scheduledAt().toString());
    json.addProperty("scheduledAtText", Phrases.localTime(line.scheduledAt(), job.zone()));
    json.addProperty("outcome", Phrases.of(line.outcome()));
    json.addProperty("outcomeText", Phrases.outcome(line));
    json.addProperty("stillRunning", job.isStillRunning(line));
    json.addProperty("attempt", line.attempt());
    json.addProperty("manual", line.isManual());
    json.addProperty("instance", line.instance());
    json.addProperty("startedAt", line.startedAt().toString());
    json.addProperty("endedAt", line.endedAt().toString());
    addText(json, "detail", line.detail());
    return json;
  }

  private static JsonObject partitions(Recipe.Partitions all) {
    JsonObject json = new JsonObject();
    json.addProperty("count", all.count());
    json.addProperty("unownedCount", all.unowned().size());
    json.addProperty("unowned", Phrases.ranges(all.unowned()));
    json.addProperty("failingCount", all.failing().size());
    json.addProperty("failing", Phrases.ranges(all.failing()));
    json.addProperty("checkpoints", all.checkpoints());
    json.add("shares", array(all.shares(), share -> share(all, share)));
    return json;
  }

  private static JsonObject share(Recipe.Partitions all, Recipe.Share share) {
    JsonObject json = new JsonObject();
    json.add("participant", RecipeJson.of(share.participant()));
    json.addProperty("count", share.count());
    json.addProperty("ownedCount", share.owned().size());
    json.addProperty("owned", Phrases.ranges(share.owned()));
    json.addProperty("target", share.target());
    addText(json, "imbalance", Phrases.imbalance(all, share));
    addText(json, "failing", Phrases.ranges(share.failures().partitions()));
    json.add("errors", array(share.failures().errors(), WorkJson::error));
    return json;
  }

  private static JsonObject error(PartitionFailures.LastError error) {
    JsonObject json = new JsonObject();
    json.addProperty("partition", error.partition());
    json.addProperty("failures", error.failures());
    json.addProperty("since", error.since().toString());
    json.addProperty("time", error.time().toString());
    json.addProperty("error", error.text());
    return json;
  }

  private static JsonObject limiter(Recipe.Limiter limiter) {
    JsonObject json = new JsonObject();
    json.addProperty("permits", limiter.rate().permits());
    json.addProperty("periodMillis", limiter.rate().period().toNanos() / 1e6);
    json.addProperty("burst", limiter.rate().burst());
    json.addProperty("available", limiter.available());
    json.addProperty("usedAt", limiter.usedAt().toString());
    return json;
  }
}
