package io.cornerstone.recipes.internal.layout.schedule;

import java.util.List;

/**
 * A field of a cron expression. It parses numbers, names, ranges, steps and lists in upper case.
 */
enum CronField {
  SECOND("second", 0, 59, ""),
  MINUTE("minute", 0, 59, ""),
  HOUR("hour", 0, 23, ""),
  DAY_OF_MONTH("day of month", 1, 31, ""),
  MONTH("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
  /** Sunday is both 0 and 7. */
  DAY_OF_WEEK("day of week", 0, 7, "MON TUE WED THU FRI SAT SUN");

  private final String title;
  private final int min;
  private final int max;
  private final String names; // Of the values from 1 on.

  CronField(String title, int min, int max, String names) {
    this.title = title;
    this.min = min;
    this.max = max;
    this.names = names;
  }

  int min() {
    return min;
  }

  int max() {
    return max;
  }

  /** Returns a bit for each value of a list. */
  long parse(String list) {
    long bits = 0;
    for (String item : list.split(",", -1)) {
      bits |= parseItem(item, min);
    }
    return bits;
  }

  /**
   * Returns a bit for each value of one item of a list.
   *
   * @param first the value at which {@code *} starts
   */
  long parseItem(String item, int first) {
    String[] rangeAndStep = item.split("/", 2);
    String[] ends = rangeAndStep[0].split("-", 2);
    boolean hasStep = rangeAndStep.length == 2;
    int from = first;
    int to = max;
    if (!rangeAndStep[0].equals("*")) {
      from = value(ends[0]);
      if (ends.length == 2) {
        to = value(ends[1]);
      } else if (!hasStep) {
        to = from;
      }
    }
    if (this == DAY_OF_WEEK && from == max && to < max) {
      from = 0; // As in SUN-TUE. SUN-SUN is one day.
    }
    if (from > to) {
      throw wrong(
          "the range %s runs backwards; write %d-%d,%d-%d".formatted(item, from, max, min, to));
    }
    // A longer step would count only the first value: */90 is not "every 90 minutes".
    int step = hasStep ? number(rangeAndStep[1], 1, max + 1, "the step ") : 1;
    long bits = 0;
    for (int value = from; value <= to; value += step) {
      bits |= 1L << value;
    }
    return bits;
  }

  /** Parses a number or a name. */
  int value(String text) {
    int index = text.isEmpty() ? -1 : List.of(names.split(" ")).indexOf(text);
    if (index >= 0) {
      return index + 1;
    }
    if (!names.isEmpty() && !text.matches("[0-9]+")) {
      throw wrong("\"%s\" is neither a number nor one of %s".formatted(text, names));
    }
    return number(text, min, max, "");
  }

  int number(String text, int least, int most, String role) {
    int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    if (number < least || number > most) {
      throw wrong("%s\"%s\" is not a number from %d to %d".formatted(role, text, least, most));
    }
    return number;
  }

  IllegalArgumentException wrong(String problem) {
    return new IllegalArgumentException("in the " + title + " field, " + problem);
  }
}
