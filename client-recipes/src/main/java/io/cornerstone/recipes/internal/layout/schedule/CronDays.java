package io.cornerstone.recipes.internal.layout.schedule;

import static io.cornerstone.recipes.internal.layout.schedule.CronField.DAY_OF_MONTH;
import static io.cornerstone.recipes.internal.layout.schedule.CronField.DAY_OF_WEEK;
import static java.util.stream.Collectors.toMap;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Parses the two fields for days, with Spring's {@code ?}, {@code L}, {@code W} and {@code #}. */
final class CronDays {
  private static final int WEEK = 7;

  /** One month of each length and first weekday. No other property of a date can be asked for. */
  private static final List<YearMonth> KINDS_OF_MONTHS =
      List.copyOf(
          Stream.iterate(YearMonth.of(2000, 1), month -> month.plusMonths(1))
              .limit(28 * 12)
              .collect(
                  toMap(
                      month ->
                          month.lengthOfMonth() * WEEK + month.atDay(1).getDayOfWeek().ordinal(),
                      month -> month,
                      (first, later) -> first))
              .values());

  private CronDays() {}

  /** Whether two results of {@link #parse} match the same dates. */
  static boolean areSame(Predicate<LocalDate> one, Predicate<LocalDate> other) {
    return KINDS_OF_MONTHS.stream()
        .flatMap(month -> month.atDay(1).datesUntil(month.plusMonths(1).atDay(1)))
        .allMatch(date -> one.test(date) == other.test(date));
  }

  /**
   * @param isUnix if both fields name days, a day must match one of them in Unix and both in Spring
   */
  static Predicate<LocalDate> parse(String daysOfMonth, String daysOfWeek, boolean isUnix) {
    Predicate<LocalDate> ofMonth = anyOf(daysOfMonth, CronDays::dayOfMonth);
    Predicate<LocalDate> ofWeek = anyOf(daysOfWeek, item -> dayOfWeek(item, isUnix));
    return isUnix && namesDays(daysOfMonth) && namesDays(daysOfWeek)
        ? ofMonth.or(ofWeek)
        : ofMonth.and(ofWeek);
  }

  private static boolean namesDays(String field) {
    return !field.startsWith("*") && !field.equals("?");
  }

  private static Predicate<LocalDate> anyOf(
      String field, Function<String, Predicate<LocalDate>> parser) {
    if (field.equals("?")) {
      return date -> true;
    }
    List<Predicate<LocalDate>> items =
        Arrays.stream(field.split(",", -1)).distinct().map(parser).toList();
    return date -> items.stream().anyMatch(item -> item.test(date));
  }

  private static Predicate<LocalDate> dayOfMonth(String item) {
    if (item.equals("LW")) {
      return date -> isNearestWeekday(date, date.lengthOfMonth());
    }
    if (item.startsWith("L-") && item.endsWith("W")) {
      int before = DAY_OF_MONTH.number(item.substring(2, item.length() - 1), 1, 30, "after L-, ");
      return date ->
          before < date.lengthOfMonth() && isNearestWeekday(date, date.lengthOfMonth() - before);
    }
    if (item.equals("L") || item.startsWith("L-")) {
      int before =
          item.equals("L") ? 0 : DAY_OF_MONTH.number(item.substring(2), 1, 30, "after L-, ");
      return date -> date.getDayOfMonth() == date.lengthOfMonth() - before;
    }
    if (item.endsWith("W")) {
      int day = DAY_OF_MONTH.value(item.substring(0, item.length() - 1));
      return date -> day <= date.lengthOfMonth() && isNearestWeekday(date, day);
    }
    long days = DAY_OF_MONTH.parseItem(item, 1);
    return date -> (days & (1L << date.getDayOfMonth())) != 0;
  }

  /** Whether a date is the day from Monday to Friday that is nearest to a day of its month. */
  private static boolean isNearestWeekday(LocalDate date, int day) {
    int nearest =
        switch (date.withDayOfMonth(day).getDayOfWeek()) {
          case SATURDAY -> day == 1 ? day + 2 : day - 1;
          case SUNDAY -> day == date.lengthOfMonth() ? day - 2 : day + 1;
          default -> day;
        };
    return date.getDayOfMonth() == nearest;
  }

  private static Predicate<LocalDate> dayOfWeek(String item, boolean isUnix) {
    String[] dayAndWeek = item.split("#", 2);
    if (dayAndWeek.length == 2) {
      int week = DAY_OF_WEEK.number(dayAndWeek[1], 1, 5, "after #, ");
      return on(1L << DAY_OF_WEEK.value(dayAndWeek[0]))
          .and(date -> (date.getDayOfMonth() - 1) / WEEK == week - 1);
    }
    if (item.length() > 1 && item.endsWith("L")) {
      return on(1L << DAY_OF_WEEK.value(item.substring(0, item.length() - 1)))
          .and(date -> date.getDayOfMonth() + WEEK > date.lengthOfMonth());
    }
    return on(DAY_OF_WEEK.parseItem(item, isUnix ? 0 : 1)); // Spring's week starts on Monday.
  }

  private static Predicate<LocalDate> on(long daysOfWeek) {
    long days = daysOfWeek | ((daysOfWeek & 1) << WEEK);
    return date -> (days & (1L << date.getDayOfWeek().getValue())) != 0;
  }
}
