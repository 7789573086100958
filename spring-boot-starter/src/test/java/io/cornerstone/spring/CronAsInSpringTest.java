package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Schedule;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.support.CronExpression;

/** Random expressions of six fields have the same times as in Spring, in UTC. */
class CronAsInSpringTest {
  private static final long SEED = Long.getLong("cornerstone.seed", 1);
  private static final int EXPRESSIONS = Boolean.getBoolean("cornerstone.long") ? 100_000 : 1_000;
  private static final List<String> MONTHS =
      List.of("JAN", "feb", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "Dec");
  private static final List<String> DAYS =
      List.of("SUN", "MON", "tue", "WED", "THU", "FRI", "Sat", "SUN");

  private final Random random = new Random(SEED);

  @Test
  void bothFindTheSameTimes() {
    int compared = 0;
    for (int i = 0; i < EXPRESSIONS; i++) {
      String expression = expression();
      CronExpression spring = CronExpression.parse(expression);
      Schedule ours = Schedule.cron(expression, ZoneOffset.UTC);
      Optional<Instant> time =
          Optional.of(Instant.ofEpochMilli(random.nextLong(1L << 40, 1L << 42)));
      for (int step = 0; step < 5 && time.isPresent(); step++, compared++) {
        Instant after = time.get();
        time =
            Optional.ofNullable(spring.next(after.atZone(ZoneOffset.UTC)))
                .map(ZonedDateTime::toInstant);
        assertThat(ours.next(after))
            .as("%s after %s, seed %d", expression, after, SEED)
            .isEqualTo(time);
      }
    }
    assertThat(compared).isGreaterThan(4 * EXPRESSIONS);
  }

  private String expression() {
    return String.join(
        " ",
        list(0, 59, Integer::toString),
        list(0, 59, Integer::toString),
        list(0, 23, Integer::toString),
        daysOfMonth(),
        list(1, 12, month -> random.nextBoolean() ? MONTHS.get(month - 1) : "" + month),
        daysOfWeek());
  }

  private String daysOfMonth() {
    return switch (random.nextInt(12)) {
      case 0 -> "?";
      case 1 -> "L";
      case 2 -> "L-" + random.nextInt(1, 28);
      case 3 -> "LW";
      case 4 -> random.nextInt(1, 28) + "W";
      default -> list(1, 31, Integer::toString);
    };
  }

  private String daysOfWeek() {
    return switch (random.nextInt(12)) {
      case 0 -> "?";
      case 1 -> day(random.nextInt(8)) + "L";
      case 2 -> day(random.nextInt(8)) + "#" + random.nextInt(1, 5);
      case 3, 4, 5 -> "*";
      default -> list(0, 7, this::day);
    };
  }

  private String day(int number) {
    return random.nextBoolean() ? DAYS.get(number) : "" + number;
  }

  private String list(int min, int max, IntFunction<String> text) {
    return Stream.generate(() -> item(min, max, text))
        .limit(random.nextInt(4) == 0 ? 3 : 1)
        .collect(Collectors.joining(","));
  }

  private String item(int min, int max, IntFunction<String> text) {
    int from = random.nextInt(min, max);
    int to = random.nextInt(from + 1, max + 1);
    String range = text.apply(from) + "-" + text.apply(to);
    String step = "/" + random.nextInt(1, max + 1);
    return switch (random.nextInt(7)) {
      case 0, 1 -> "*";
      case 2 -> "*" + step;
      case 3 -> range;
      case 4 -> range + step;
      case 5 -> text.apply(from) + step;
      default -> text.apply(random.nextInt(min, max + 1));
    };
  }
}
