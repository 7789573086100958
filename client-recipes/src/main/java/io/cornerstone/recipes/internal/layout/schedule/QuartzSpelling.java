package io.cornerstone.recipes.internal.layout.schedule;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Schedule;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the lenient forms of Quartz into plain ones, which every release can read. It leaves all
 * other text as it is, since stored schedules are compared by their texts.
 */
public final class QuartzSpelling {
  private static final Log LOG = Log.of(Schedule.class);

  private static final int DAY_OF_WEEK = 5;
  private static final int WARNED_MAX = 100;
  private static final Pattern STEP_OF_ZERO =
      Pattern.compile("(?<=^|[ ,])([0-9]+|\\*)/0+(?=$|[ ,])");

  /** Quartz ignores the rest of an item after a long name, so no range may start with one. */
  private static final Pattern LONG_NAME = Pattern.compile("(?<=[ ,-])[A-Za-z]{4,}(?=$|[ ,])");

  private static final List<String> NAMES =
      Stream.<Enum<?>[]>of(DayOfWeek.values(), Month.values())
          .flatMap(Arrays::stream)
          .map(Enum::name)
          .toList();

  /** A timer parses its expression for each run, and must not repeat the warning. */
  private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

  private QuartzSpelling() {}

  /** Drops steps of zero, and shortens names such as {@code MONDAY} and {@code SEPT}. */
  public static String plain(String expression) {
    return LONG_NAME
        .matcher(STEP_OF_ZERO.matcher(expression).replaceAll("$1"))
        .replaceAll(word -> shortened(word.group()));
  }

  private static String shortened(String word) {
    String upper = word.toUpperCase(Locale.ROOT);
    return NAMES.stream().anyMatch(name -> name.startsWith(upper)) ? word.substring(0, 3) : word;
  }

  /** Logs one warning for a valid expression that has other times here than in Quartz. */
  public static void warnIfDifferent(String expression) {
    String days = expression.split(" ", -1)[DAY_OF_WEEK];
    if (days.contains("#")
        && days.contains(",")
        && WARNED.size() < WARNED_MAX
        && WARNED.add(expression)) {
      LOG.warn(
          "the Quartz expression \"{}\" has # in a list. Here it is due on each day of the list."
              + " Quartz refuses such a list, or runs on only one of its days. If you need the times"
              + " of Quartz, keep only that day",
          expression);
    }
  }
}
