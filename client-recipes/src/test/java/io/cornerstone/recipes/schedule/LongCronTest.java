package io.cornerstone.recipes.schedule;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongCronTest {
  private static final Instant SECOND_DAY = Instant.parse("1970-01-02T00:00:00Z");

  @Test
  void anExpressionCanHaveTenThousandCharacters() {
    String longest = "0 0 " + "2,".repeat(4_995) + "02 * *";
    assertThat(longest).hasSize(10_000);
    assertThat(Schedule.cron(longest, UTC).next(Instant.EPOCH)).contains(SECOND_DAY);
    assertThatIllegalArgumentException().isThrownBy(() -> Schedule.cron("0" + longest, UTC));
  }

  @Test
  void aStoredExpressionCanBeLonger() {
    String days = "2,".repeat(100_000) + "2";
    for (String text : List.of("0 0 " + days + " * * (Z)", "quartz 0 0 0 " + days + " * ? (Z)")) {
      Schedule stored = ScheduleText.parse(text);
      assertThat(stored.next(Instant.EPOCH)).contains(SECOND_DAY);
      assertThat(stored).hasToString(text);
    }
  }
}
