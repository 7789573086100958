package io.cornerstone.cli.inspect;

import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** The words that ctl and the console have in common. Pure. */
public final class Phrases {
  private static final DateTimeFormatter LOCAL_TIME =
      DateTimeFormatter.ofPattern("EEE d MMM uuuu, HH:mm:ss", Locale.ENGLISH);

  private Phrases() {}

  /** Such as {@code timed out}. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** The schedule of a job for scripts, with {@code every 1m30s} for {@code every PT1M30S}. */
  static String schedule(JobView job) {
    String text = job.schedule();
    return text.startsWith("every PT") ? text.replace("PT", "").toLowerCase(Locale.ROOT) : text;
  }

  /** The outcome of a run for people. A stop is stored as a run that was cut off. */
  public static String outcome(HistoryLine line) {
    return line.isGivenUp() ? "given up" : line.isStopped() ? "stopped" : of(line.outcome());
  }

  /** Such as {@code Europe/Berlin} or {@code UTC}. */
  public static String zone(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  /** Such as {@code Mon 7 Jan 2030, 02:00:00}. */
  static String localTime(Instant time, ZoneId zone) {
    return LOCAL_TIME.format(time.atZone(zone));
  }

  /** Such as {@code 0-3, 7}, for ascending numbers. */
  public static String ranges(List<Integer> numbers) {
    StringJoiner text = new StringJoiner(", ");
    int from = 0;
    for (int until = 1; until <= numbers.size(); until++) {
      if (until == numbers.size() || numbers.get(until) != numbers.get(until - 1) + 1) {
        text.add(numbers.get(from) + (until - from > 1 ? "-" + numbers.get(until - 1) : ""));
        from = until;
      }
    }
    return text.toString();
  }

  /** Why an instance does not own its share of the partitions; empty if it does. */
  public static String imbalance(Recipe.Partitions all, Recipe.Share share) {
    int surplus = share.owned().size() - share.target();
    if (share.isLeaving()) {
      return "has left, and still hands over";
    } else if (share.count() == 0) {
      return "is of a later version";
    } else if (share.count() != all.count()) {
      return "stands by: its count is " + share.count() + ", not " + all.count();
    }
    return surplus > 0 ? "hands over " + surplus : surplus < 0 ? "waits for " + -surplus : "";
  }
}
