package io.cornerstone.recipes.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expressions of Quartz, and texts that mean the same schedule. */
class DialectsTest {
  private static final Instant FRIDAY_NOON = Instant.parse("2027-01-01T12:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 9 ? * 2-6          | 2027-01-04T09:00:00Z
          0 0 9 ? * mon-fri      | 2027-01-04T09:00:00Z
          0 15 10 ? * 6L         | 2027-01-29T10:15:00Z
          0 15 10 ? * 1L         | 2027-01-31T10:15:00Z
          0 15 10 ? * 6#3        | 2027-01-15T10:15:00Z
          0 0 9 ? * L            | 2027-01-02T09:00:00Z
          0 0 9 ? * FRI-MON      | 2027-01-02T09:00:00Z
          0 0 9 ? * 6-2/2        | 2027-01-03T09:00:00Z
          0 0 9 ? * */3          | 2027-01-02T09:00:00Z
          0 0 22-2/3 2 * ?       | 2027-01-02T01:00:00Z
          /20 * * * * ?          | 2027-01-01T12:00:20Z
          0 0 9 1 NOV-FEB ?      | 2027-02-01T09:00:00Z
          0 0 9 L-1W * ?         | 2027-01-29T09:00:00Z
          0 30 15 1W MAY ?       | 2027-05-03T15:30:00Z
          0 0 9 * * ? *          | 2027-01-02T09:00:00Z
          0 0 0 ? 5 1 *          | 2027-05-02T00:00:00Z
          0 * * ? * 1 2099       | 2099-01-04T00:00:00Z
          0 0 0 29 2 ? 2029-2040 | 2032-02-29T00:00:00Z
          0 0 0 1 1 ? 2020/5     | 2030-01-01T00:00:00Z
          0 0 0 29 2 ? 2029      |
          0 0 0 * * ? 2026       |
          """)
  void quartzMeansWhatItMeansThere(String expression, Instant next) {
    assertThat(Schedule.quartz(expression, ZoneOffset.UTC).next(FRIDAY_NOON))
        .isEqualTo(Optional.ofNullable(next));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 2 * * *               | use Schedule.cron
          0 0 2 ? * 0             | from 1 to 7
          0 0 2 13 * FRI          | write ? for one of them
          0 0 2 ? * MON/2         | ignores the step
          0 0 2 ? * 2-4/0         | the step
          0 0 2 ? * MONDAY-FRIDAY | one of MON TUE
          0 0 2 * * ? 30          | the year field
          0 0 2 * * ? 2031-2030   | runs backwards
          0 0 24 * * ?            | the hour field
          """)
  void quartzNamesWhatIsWrong(String expression, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Schedule.quartz(expression, ZoneOffset.UTC))
        .withMessageContaining(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0/0 0/0 9 * * ?            | 0 0 9 * * ?
          0 */0 9,10/0 * * ?         | 0 * 9,10 * * ?
          0 0 9 ? SEPT MONDAY        | 0 0 9 ? SEP MON
          0 0 9 ? jan-March,JULY 2/0 | 0 0 9 ? jan-Mar,JUL 2
          0 0/10 9 ? * FRIL          | 0 0/10 9 ? * FRIL
          """)
  void lenientFormsOfQuartzAreStoredAsPlainOnes(String expression, String plain) {
    assertThat(Schedule.quartz(expression, ZoneOffset.UTC)).hasToString("quartz " + plain + " (Z)");
  }

  @Test
  void aListWithAWeekIsWarnedOfOnce() {
    try (CapturedLog log = new CapturedLog()) {
      for (String days : List.of("MON#1", "MON,FRI", "MON#1,MON#3", "MON#1,MON#3")) {
        assertThat(Schedule.quartz("0 7 9 ? * " + days, ZoneOffset.UTC).next(FRIDAY_NOON))
            .isPresent();
      }
      assertThat(log.lines("WARN")).singleElement().asString().contains("MON#1,MON#3");
    }
  }

  @Test
  void yearsAreThoseOfTheZoneAndADateInARepeatedHourIsDueOnce() {
    assertThat(Schedule.quartz("0 0 0 * * ? 2030", ZoneId.of("Asia/Tokyo")).next(FRIDAY_NOON))
        .contains(Instant.parse("2029-12-31T15:00:00Z"));
    Schedule once = Schedule.quartz("0 30 2 31 10 ? 2027", ZoneId.of("Europe/Berlin"));
    assertThat(once.next(FRIDAY_NOON)).contains(Instant.parse("2027-10-31T00:30:00Z"));
    assertThat(once.next(FRIDAY_NOON).flatMap(once::next)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | 0 2 * * * (Z)                   | 0 2 * * * (Etc/UTC)
          true  | 0 2 * * * (GMT)                 | 0 0 2 ? * * (UTC)
          true  | @daily (Asia/Calcutta)          | 0 0 * * * (Asia/Kolkata)
          true  | 0 9 * * mon-fri (Z)             | quartz 0 0 9 ? * 2-6 * (Z)
          true  | */30 2 * * 0 (Z)                | 0,30 2 * * 7 (Z)
          false | */30 2 * * * (Europe/Berlin)    | 0,30 2 * * * (Europe/Berlin)
          false | 0 2 * * * (Z)                   | 0 2 * * * (Europe/London)
          false | 0 0 9 ? * 2-6 (Z)               | quartz 0 0 9 ? * 2-6 (Z)
          false | 0 0 13 * FRI (Z)                | 0 0 0 13 * FRI (Z)
          false | 0 0 L * * (Z)                   | 0 0 31 * * (Z)
          false | 0 0 * * * (Z)                   | quartz 0 0 0 * * ? 2030 (Z)
          false | 0 0 * * * (Z)                   | 0 0 * * * (Mars/Gale)
          false | 0 * * * * (Z)                   | every PT1H
          """)
  void textsAreComparedByTheirTimes(boolean isSame, String one, String other) {
    assertThat(ScheduleText.isSame(one, other)).isEqualTo(isSame);
    assertThat(ScheduleText.isSame(other, one)).isEqualTo(isSame);
  }
}
