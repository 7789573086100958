package io.cornerstone.cli.ctl.recipes;

import io.cornerstone.cli.inspect.JobCondition;
import io.cornerstone.cli.inspect.Phrases;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.internal.layout.PartitionFailures.LastError;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of {@link RecipeText} for jobs, partitions, rate limiters and work that runs once. */
record WorkText(Times times, boolean hasBorders) {
  private static final int DETAIL_CHARS_MAX = 120;

  /** Each state is one line, not escaped yet. */
  String state(Recipe.Job job) {
    String next = nextRun(job);
    return condition(job) + (next.isEmpty() ? "" : "; next run " + next);
  }

  String state(Recipe.Partitions all) {
    return all.shares().isEmpty()
        ? "no instance; " + RecipeText.count((int) all.checkpoints(), "checkpoint")
        : "%d of %d owned, %s%s"
            .formatted(
                all.count() - all.unowned().size(),
                all.count(),
                RecipeText.count(all.shares().size(), "instance"),
                failing(all));
  }

  String state(Recipe.Limiter limiter) {
    long free = limiter.available();
    return "%d per %s, burst %d; %s; last used %s"
        .formatted(
            limiter.rate().permits(),
            Times.fine(limiter.rate().period()),
            limiter.rate().burst(),
            free < 0 ? -free + " reserved ahead" : free + " free",
            times.ago(limiter.usedAt()));
  }

  String state(Recipe.Once once) {
    return once.completion()
        .map(done -> "completed by " + done.instance() + " " + times.ago(done.completed()))
        .orElseGet(() ->
            "running on %s, %d waiting"
                .formatted(
                    RecipeText.who(once.participants().get(0)), once.participants().size() - 1));
  }

  private static String failing(Recipe.Partitions all) {
    String error =
        all.shares().stream()
            .flatMap(share -> share.failures().errors().stream())
            .max(Comparator.comparing(LastError::time))
            .map(last -> ": " + brief(last.text()))
            .orElse("");
    return all.failing().isEmpty() ? "" : "; " + all.failing().size() + " failing" + error;
  }

  private String condition(Recipe.Job job) {
    return Phrases.of(job.condition())
        + job.view().runningOn().map(name -> " on " + name).orElse("")
        + job.runningSince().map(start -> ", started " + times.ago(start)).orElse("")
        + (job.view().isPaused() && job.condition() != JobCondition.PAUSED ? ", then paused" : "");
  }

  private String nextRun(Recipe.Job job) {
    if (job.view().isPaused()) {
      return "";
    }
    if (job.view().instances().isEmpty()) {
      return job.view().nextRun().map(time -> "needs an instance").orElse("");
    }
    return job.view()
        .nextRun()
        .map(time -> job.condition() == JobCondition.STUCK ? "blocked" : times.due(time))
        .orElse("");
  }

  String jobs(List<Recipe> recipes) {
    Rows rows = new Rows("NAME", "SCHEDULE", "STATE", "NEXT RUN", "LAST SUCCESS", "ERROR");
    for (Recipe recipe : recipes) {
      if (recipe instanceof Recipe.Job job) {
        rows.add(
            job.id().name(),
            ScheduleText.display(job.view().schedule()),
            condition(job),
            nextRun(job),
            job.view().lastSuccess().map(times::ago).orElse("never"),
            job.failure().map(line -> brief(line.detail())).orElse(""));
      }
    }
    return rows.text(hasBorders);
  }

  private static String brief(String detail) {
    String text = detail.lines().findFirst().orElse("");
    return text.codePointCount(0, text.length()) <= DETAIL_CHARS_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, DETAIL_CHARS_MAX - 3)) + "...";
  }

  /** What follows the heading; empty for the recipes that have a row for each participant. */
  Optional<String> details(Recipe recipe) {
    return switch (recipe) {
      case Recipe.Job job -> Optional.of(facts(job) + history(job));
      case Recipe.Partitions all -> Optional.of(shares(all));
      case Recipe.Line _, Recipe.Queue _, Recipe.Timers _, Recipe.Limiter _, Recipe.Once _ ->
          Optional.empty();
    };
  }

  private String facts(Recipe.Job job) {
    JobView view = job.view();
    ZoneId zone = job.zone();
    return line("", job.condition().explanation())
        + line("Key prefix: ", job.id().keyPrefix())
        + line("Schedule: ", ScheduleText.display(view.schedule()))
        + line(
            "Next run: ",
            view.isPaused()
                ? ""
                : view.nextRun().map(time -> Times.withWeekday(time, zone)).orElse(""))
        + line("Open run: ", view.attempt().map(open -> attempt(open, zone)).orElse(""))
        + line("Token of the run: ", view.runningOn().map(name -> "" + view.runToken()).orElse(""))
        + line("Last success: ", view.lastSuccess().map(times::ago).orElse("never"))
        + line("Instances: ", String.join(", ", view.instances()))
        + job.failure().stream()
            .flatMap(failure -> ("Error: " + failure.detail()).lines())
            .map(text -> line("", text))
            .collect(Collectors.joining());
  }

  private String attempt(JobState.Attempt attempt, ZoneId zone) {
    return "for %s, attempt %d started %s"
        .formatted(
            Times.exact(attempt.scheduledAt(), zone),
            attempt.number(),
            times.ago(attempt.startedAt()));
  }

  private static String line(String label, String text) {
    return text.isEmpty() ? "" : Printable.of(label + text) + "\n";
  }

  private String history(Recipe.Job job) {
    Rows rows =
        new Rows("SCHEDULED", "OUTCOME", "ATTEMPT", "INSTANCE", "STARTED", "TOOK", "DETAIL");
    for (HistoryLine line : job.history()) {
      boolean hasRun = line.outcome() != JobRecord.Outcome.MISSED;
      rows.add(
          Times.exact(line.scheduledAt(), job.zone()) + (line.isManual() ? " (manual)" : ""),
          Phrases.outcome(line),
          hasRun ? Integer.toString(line.attempt()) : "",
          hasRun ? line.instance() : "",
          hasRun ? times.ago(line.startedAt()) : "",
          hasRun ? took(job, line) : "",
          brief(line.detail()));
    }
    return rows.text(hasBorders);
  }

  private static String took(Recipe.Job job, HistoryLine line) {
    String time = Times.fine(Duration.between(line.startedAt(), line.endedAt()));
    return job.isStillRunning(line) ? "still runs" : line.isGivenUp() ? "over " + time : time;
  }

  private String errors(Recipe.Partitions all) {
    Rows rows = new Rows("PARTITION", "INSTANCE", "FAILURES", "FIRST", "LAST", "ERROR");
    for (Recipe.Share share : all.shares()) {
      for (LastError error : share.failures().errors()) {
        rows.add(
            Integer.toString(error.partition()),
            share.participant().instanceName().orElse(""),
            Long.toString(error.failures()),
            times.ago(error.since()),
            times.ago(error.time()),
            error.text().replace("\n", "; "));
      }
    }
    return line("Failing: ", Phrases.ranges(all.failing())) + rows.text(hasBorders);
  }

  private String shares(Recipe.Partitions all) {
    Rows rows = new Rows("INSTANCE", "SESSION", "OWNS", "STATE", "PARTITIONS");
    for (Recipe.Share share : all.shares()) {
      rows.add(
          share.participant().instanceName().orElse(""),
          share.participant().session().hex(),
          Integer.toString(share.owned().size()),
          Phrases.imbalance(all, share),
          Phrases.ranges(share.owned()));
    }
    return line("Without an owner: ", Phrases.ranges(all.unowned()))
        + rows.text(hasBorders)
        + (all.failing().isEmpty() ? "" : errors(all));
  }
}
