package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.cron;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
  private static final Instant TUESDAY = Instant.parse("2030-01-01T00:00:00Z");

  private static List<Instant> times(Schedule schedule, Instant after, Instant until) {
    return Stream.iterate(after, time -> schedule.next(time).orElseThrow())
        .skip(1)
        .takeWhile(until::isAfter)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 2 * * mon-fri  | 2030-01-01T02:00:00
          */20 * * * * *   | 2030-01-01T00:00:20
          @weekly          | 2030-01-06T00:00:00
          0 0 * * 7        | 2030-01-06T00:00:00
          0 0 * * SUN-SUN  | 2030-01-06T00:00:00
          0 0 * * 7-7      | 2030-01-06T00:00:00
          0 0 * * 0-7      | 2030-01-02T00:00:00
          0 0 * * SUN-WED  | 2030-01-02T00:00:00
          0 0 * * FRI-SUN  | 2030-01-04T00:00:00
          0 0 13 * FRI     | 2030-01-04T00:00:00
          0 0 0 13 * FRI   | 2030-09-13T00:00:00
          0 0 */10 * FRI   | 2030-01-11T00:00:00
          0 0 * * */2      | 2030-01-03T00:00:00
          0 0 0 * * */2    | 2030-01-02T00:00:00
          0 0 L FEB ?      | 2030-02-28T00:00:00
          0 0 LW 3 *       | 2030-03-29T00:00:00
          0 0 1W 6 *       | 2030-06-03T00:00:00
          0 0 ? * FRI#2    | 2030-01-11T00:00:00
          0 0 * * 5L       | 2030-01-25T00:00:00
          0 0 0 29 2 MON   | 2044-02-29T00:00:00
          """)
  void findsTheNextTime(String expression, String next) {
    assertThat(cron(expression).next(TUESDAY)).contains(Instant.parse(next + "Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''               | five fields
          0 0 2 * * ? 2030 | use Schedule.quartz
          0 0 9 ? * FRI-MON | use Schedule.quartz
          CRON_TZ=Asia/Tokyo 0 2 * * * | write Schedule.cron("0 2 * * *", ZoneId.of("Asia/Tokyo"))
          @every 1h        | write Schedule.every
          -                | write Schedule.onDemand()
          @reboot          | five fields
          60 * * * * *     | the second field
          */0 * * * *      | the minute field
          */90 * * * *     | the minute field
          1,,2 * * * *     | the minute field
          0 24 * * *       | the hour field
          0 22-2 * * *     | write 22-23,0-2
          0 99999999999 * * * | the hour field
          0 0 0 * *        | the day of month field
          0 0 W * *        | the day of month field
          0 0 * JANUARY *  | the month field
          0 0 * * 8        | the day of week field
          0 0 * * MON#6    | the day of week field
          """)
  void namesTheWrongField(String expression, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cron(expression))
        .withMessageContainingAll(expression, problem);
  }

  @Test
  void aDashForQuartzNamesTheScheduleWithoutTimesToo() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Schedule.quartz(" - ", ZoneId.of("UTC")))
        .withMessageContaining("write Schedule.onDemand()");
  }

  @Test
  void someSchedulesHaveNoNextTime() {
    assertThat(Schedule.cron("0 0 30 2 *", ZoneId.of("Europe/Berlin")).next(TUESDAY)).isEmpty();
    assertThat(cron("@daily").next(Instant.MAX)).isEmpty();
    assertThat(cron("@daily").next(Instant.MIN)).isPresent();
  }

  @Test
  void aPeriodCountsFromTheEpoch() {
    Schedule hourly = Schedule.every(Duration.ofHours(1));
    assertThat(hourly.next(TUESDAY.minusNanos(1))).contains(TUESDAY);
    assertThat(hourly.next(TUESDAY)).contains(TUESDAY.plusSeconds(3_600));
    for (Duration wrong : List.of(Duration.ZERO, Duration.ofNanos(1), Duration.ofDays(99_999))) {
      assertThatIllegalArgumentException().isThrownBy(() -> Schedule.every(wrong));
    }
  }

  /** Among them are changes at midnight, and by 30 minutes and two hours. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Europe/Berlin",
        "America/New_York",
        "America/Santiago",
        "America/Havana",
        "Australia/Lord_Howe",
        "Antarctica/Troll"
      })
  void aClockChangeNeitherSkipsNorDoublesARun(String name) {
    ZoneId zone = ZoneId.of(name);
    ZoneOffsetTransition first =
        zone.getRules().nextTransition(Instant.parse("2021-01-01T00:00:00Z"));
    for (var change : List.of(first, zone.getRules().nextTransition(first.getInstant()))) {
      for (int quarter = 0; quarter < 96; quarter++) {
        checkFixedTime(LocalTime.MIDNIGHT.plusMinutes(15L * quarter), zone, change);
      }
      checkPace("* * * * *", Duration.ofMinutes(1), zone, change);
      checkPace("*/15 * * * *", Duration.ofMinutes(15), zone, change);
      if (change.getDuration().toMinutesPart() == 0) {
        checkPace("30 * * * *", Duration.ofHours(1), zone, change);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"*/30", "0/30", "0-59/30", "0-59"})
  void aStepOrRangeOfMinutesKeepsItsPaceInTheRepeatedHour(String minutes) {
    Instant change = Instant.parse("2027-10-31T01:00:00Z");
    Schedule schedule = Schedule.cron("0 " + minutes + " 1-3 * * ?", ZoneId.of("Europe/Berlin"));
    assertThat(schedule.next(change.minusSeconds(1))).contains(change);
  }

  @Test
  void aStepThatNamesOneMinuteIsAFixedTime() {
    Schedule daily = Schedule.cron("0 45/30 2 * * ?", ZoneId.of("Europe/Berlin"));
    assertThat(daily.next(Instant.parse("2027-10-31T00:45:00Z")))
        .contains(Instant.parse("2027-11-01T01:45:00Z"));
  }

  private static void checkFixedTime(LocalTime time, ZoneId zone, ZoneOffsetTransition change) {
    Schedule daily = Schedule.cron(time.getMinute() + " " + time.getHour() + " * * *", zone);
    LocalDate start = change.getDateTimeBefore().toLocalDate().minusDays(2);
    List<Instant> expected =
        start
            .datesUntil(start.plusDays(5))
            .map(day -> day.atTime(time))
            .map(local ->
                zone.getRules().getValidOffsets(local).isEmpty()
                    ? change.getInstant()
                    : ZonedDateTime.of(local, zone).toInstant())
            .toList();
    assertThat(times(daily, expected.get(0).minusSeconds(1), expected.get(4).plusSeconds(1)))
        .as("%s", daily)
        .isEqualTo(expected);
    for (int minutes = -150; minutes <= 150; minutes += 25) { // Also from between the due times.
      Instant from = change.getInstant().plusSeconds(60L * minutes);
      assertThat(daily.next(from)).isEqualTo(expected.stream().filter(from::isBefore).findFirst());
    }
  }

  private static void checkPace(
      String expression, Duration pace, ZoneId zone, ZoneOffsetTransition change) {
    Duration around = Duration.ofHours(4);
    List<Instant> times =
        times(
            Schedule.cron(expression, zone),
            change.getInstant().minus(around),
            change.getInstant().plus(around));
    assertThat(
            IntStream.range(1, times.size())
                .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i))))
        .as("%s at %s", expression, change)
        .containsOnly(pace);
  }
}
