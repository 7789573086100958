package io.cornerstone.recipes.internal.layout.schedule;

import static io.cornerstone.recipes.internal.layout.schedule.CronField.DAY_OF_WEEK;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates the fields of an expression of Quartz, in upper case, into our six. Quartz counts
 * Sunday as 1, lets ranges wrap around, lets a step start without a value, and has years. Pure.
 */
final class QuartzFields {
  private static final int YEAR_MIN = 1970;
  private static final int YEAR_MAX = 2199;
  private static final int SATURDAY = 7;
  private static final List<CronField> NUMBERED =
      List.of(
          CronField.SECOND,
          CronField.MINUTE,
          CronField.HOUR,
          CronField.DAY_OF_MONTH,
          CronField.MONTH);

  private QuartzFields() {}

  /** Ignores the year. */
  static String[] translate(String[] fields) {
    if (isRestricted(fields[3]) && isRestricted(fields[5])) {
      throw new IllegalArgumentException(
          "Quartz cannot restrict both the day of month and the day of week; write ? for one of them");
    }
    String[] ours = new String[6];
    for (int i = 0; i < NUMBERED.size(); i++) {
      CronField field = NUMBERED.get(i);
      ours[i] = eachItem(fields[i], item -> numbered(field, item));
    }
    ours[5] = isRestricted(fields[5]) ? eachItem(fields[5], QuartzFields::daysOfWeek) : "*";
    return ours;
  }

  /** A bit for each year; none if all years count. */
  static BitSet years(String field) {
    BitSet years = new BitSet();
    if (!field.equals("*")) {
      for (String item : field.split(",", -1)) {
        values(item, YEAR_MIN, YEAR_MAX, QuartzFields::year, false).forEach(years::set);
      }
    }
    return years;
  }

  private static int year(String text) {
    int year = text.matches("[0-9]{4}") ? Integer.parseInt(text) : 0;
    if (year < YEAR_MIN || year > YEAR_MAX) {
      throw new IllegalArgumentException(
          "in the year field, \"%s\" is not a number from %d to %d"
              .formatted(text, YEAR_MIN, YEAR_MAX));
    }
    return year;
  }

  private static boolean isRestricted(String days) {
    return !days.equals("?") && !days.equals("*");
  }

  private static String eachItem(String list, UnaryOperator<String> translation) {
    return Arrays.stream(list.split(",", -1)).map(translation).collect(Collectors.joining(","));
  }

  /**
   * Translates one item. An item that means the same in both dialects stays as it is, so a step of
   * minutes remains a step.
   */
  private static String numbered(CronField field, String item) {
    if (field == CronField.DAY_OF_MONTH && item.startsWith("L")) {
      return item.replaceFirst("^L-0+(W?)$", "L$1");
    }
    refuseStepAfterName(field, item);
    String[] ends = item.split("/", 2)[0].split("-", 2);
    if (ends.length == 2 && field.value(ends[0]) > field.value(ends[1])) {
      return list(values(item, field.min(), field.max(), field::value, true), same -> same);
    }
    return item.startsWith("/") ? "*" + item : item;
  }

  private static String daysOfWeek(String item) {
    String[] dayAndWeek = item.split("#", 2);
    if (dayAndWeek.length == 2) {
      return (day(dayAndWeek[0]) - 1) + "#" + dayAndWeek[1];
    } else if (item.equals("L")) {
      return "SAT";
    } else if (item.endsWith("L")) {
      return (day(item.substring(0, item.length() - 1)) - 1) + "L";
    }
    refuseStepAfterName(DAY_OF_WEEK, item);
    return list(values(item, 1, SATURDAY, QuartzFields::day, true), day -> day - 1);
  }

  private static int day(String text) {
    return text.matches("[0-9]+")
        ? DAY_OF_WEEK.number(text, 1, SATURDAY, "")
        : DAY_OF_WEEK.value(text) % SATURDAY + 1;
  }

  private static void refuseStepAfterName(CronField field, String item) {
    if (item.matches("[A-Z]{3}.*/.*")) {
      throw field.wrong("Quartz ignores the step in " + item + "; remove it, or use numbers");
    }
  }

  /** The values of a number, a range or a step, in the order in which Quartz counts them. */
  private static IntStream values(
      String item, int min, int max, ToIntFunction<String> value, boolean mayWrap) {
    String[] rangeAndStep = item.split("/", 2);
    String[] ends = rangeAndStep[0].split("-", 2);
    boolean hasStep = rangeAndStep.length == 2;
    boolean isAll = rangeAndStep[0].equals("*") || (hasStep && rangeAndStep[0].isEmpty());
    int from = isAll ? min : value.applyAsInt(ends[0]);
    int to = ends.length == 2 ? value.applyAsInt(ends[1]) : isAll || hasStep ? max : from;
    int size = max - min + 1;
    int step =
        !hasStep
            ? 1
            : rangeAndStep[1].matches("[0-9]{1,3}") ? Integer.parseInt(rangeAndStep[1]) : 0;
    if (step < 1 || step > size) {
      throw new IllegalArgumentException(
          "the step in %s is not a number from 1 to %d".formatted(item, size));
    } else if (to < from && !mayWrap) {
      throw new IllegalArgumentException("the range " + item + " runs backwards");
    }
    int last = to < from ? to + size : to;
    return IntStream.iterate(from, one -> one <= last, one -> one + step)
        .map(one -> one > max ? one - size : one);
  }

  private static String list(IntStream values, IntUnaryOperator ours) {
    return values.map(ours).mapToObj(Integer::toString).collect(Collectors.joining(","));
  }
}
