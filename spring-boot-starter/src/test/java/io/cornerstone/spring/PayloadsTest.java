package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonIOException;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.json.GsonCodec;
import io.cornerstone.client.json.Jackson3Codec;
import io.cornerstone.client.json.JacksonCodec;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/** A stored payload can be read after a deployment, and by a service with another library. */
class PayloadsTest {
  private static final boolean HAS_JACKSON_2 =
      ClassUtils.isPresent("com.fasterxml.jackson.databind.ObjectMapper", null);
  private static final Bytes OLD = Bytes.of("{\"number\":7,\"removed\":true}");

  private final ApplicationContextRunner runner = Contexts.withoutCluster();

  record Order(int number, boolean isUrgent) {}

  public static class Settings {
    public int number;
    public int quality = 85;
  }

  private static void assertReadsOldPayloads(ApplicationContext context) {
    JsonCodecs codecs = context.getBean(JsonCodecs.class);
    assertThat(codecs.of(Order.class).decode(OLD)).isEqualTo(new Order(7, false));
    assertThat(codecs.of(Settings.class).decode(OLD).quality).isEqualTo(85);
  }

  @Test
  void aPayloadCanGainAndLoseFieldsWithEachLibrary() {
    runner.run(PayloadsTest::assertReadsOldPayloads);
    runner
        .withClassLoader(new FilteredClassLoader("tools.jackson"))
        .run(PayloadsTest::assertReadsOldPayloads);
    runner
        .withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml.jackson"))
        .run(PayloadsTest::assertReadsOldPayloads);
    assertThat(Jackson3Codec.of(Order.class).decode(OLD)).isEqualTo(new Order(7, false));
  }

  @Test
  void theStrictMapperOfTheApplicationStaysStrictElsewhere() {
    JsonMapper strict =
        JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();

    runner.withBean(JsonMapper.class, () -> strict).run(PayloadsTest::assertReadsOldPayloads);

    assertThatThrownBy(() -> Jackson3Codec.of(strict, Order.class).decode(OLD))
        .isInstanceOf(IllegalArgumentException.class);
  }

  record Times(
      List<Instant> instants,
      List<Duration> durations,
      List<LocalTime> times,
      List<LocalDateTime> dateTimes,
      LocalDate date,
      OffsetDateTime offsetDateTime,
      List<OffsetTime> offsetTimes,
      List<ZoneId> zones,
      ZoneOffset offset,
      Period period,
      Year year,
      YearMonth yearMonth,
      MonthDay monthDay,
      Month month,
      DayOfWeek day,
      Map<Instant, LocalDate> byInstant,
      Map<LocalDate, Duration> byDate,
      @Nullable Instant absent) {}

  record Zoned(ZonedDateTime time) {}

  private static Times times() {
    Instant instant = Instant.parse("2026-03-01T12:30:45.123456789Z");
    LocalDate date = LocalDate.of(2026, 3, 1);
    LocalTime precise = LocalTime.of(12, 30, 45, 123_456_789);
    return new Times(
        List.of(instant, Instant.EPOCH, Instant.parse("1960-01-01T00:00:00.25Z")),
        List.of(Duration.ZERO, Duration.ofSeconds(90, 1), Duration.ofMillis(-1_250)),
        List.of(LocalTime.NOON, precise),
        List.of(date.atStartOfDay(), date.atTime(precise)),
        date,
        instant.atOffset(ZoneOffset.UTC),
        List.of(LocalTime.NOON.atOffset(ZoneOffset.UTC), precise.atOffset(ZoneOffset.ofHours(2))),
        List.of(ZoneId.of("Europe/Berlin"), ZoneOffset.ofHours(-3)),
        ZoneOffset.ofHours(2),
        Period.of(1, 2, 3),
        Year.of(2026),
        YearMonth.of(2026, 3),
        MonthDay.of(3, 1),
        Month.MARCH,
        DayOfWeek.SUNDAY,
        Map.of(instant, date),
        Map.of(date, Duration.ofHours(1)),
        null);
  }

  /** Jackson 2 writes numbers and arrays, Jackson 3 text, and Gson objects. */
  private static <T> Map<String, Codec<T>> codecs(Class<T> type) {
    Map<String, Codec<T>> codecs = new LinkedHashMap<>();
    codecs.put("Gson", GsonCodec.of(type));
    codecs.put("Jackson 3", Jackson3Codec.of(type));
    JsonMapper numeric =
        JsonMapper.builder().enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS).build();
    Contexts.withoutCluster()
        .withBean(JsonMapper.class, () -> numeric)
        .run(context -> codecs.put("the starter", context.getBean(JsonCodecs.class).of(type)));
    if (HAS_JACKSON_2) {
      codecs.put("Jackson 2", JacksonCodec.of(type));
    }
    return codecs;
  }

  private static <T> void assertEachReadsEach(Class<T> type, T value, Function<T, ?> compared) {
    SoftAssertions all = new SoftAssertions();
    Map<String, Codec<T>> codecs = codecs(type);
    codecs.forEach((writerName, writer) ->
        codecs.forEach((readerName, reader) -> {
          Bytes json = writer.encode(value);
          all.assertThatCode(() ->
                  assertThat((Object) compared.apply(reader.decode(json)))
                      .isEqualTo(compared.apply(value)))
              .as("%s reads %s", readerName, writerName)
              .doesNotThrowAnyException();
        }));
    all.assertAll();
  }

  @Test
  void eachLibraryReadsTheTimesOfEachOther() {
    assertEachReadsEach(Times.class, times(), same -> same);
    // Jackson keeps only the instant of a ZonedDateTime.
    assertEachReadsEach(
        Zoned.class,
        new Zoned(ZonedDateTime.parse("2026-10-25T02:30:00.5+01:00[Europe/Berlin]")),
        zoned -> zoned.time().toInstant());
  }

  @Test
  void gsonWritesTimesAsItDoesWithoutTheCodecSoEarlierReleasesReadThem() {
    Zoned zoned = new Zoned(ZonedDateTime.parse("2026-03-01T12:30+01:00[Europe/Berlin]"));
    String plain;
    try {
      plain = new Gson().toJson(zoned);
    } catch (JsonIOException beforeGson214) {
      plain = "{\"time\":\"" + zoned.time() + "\"}";
    }

    assertThat(GsonCodec.of(Zoned.class).encode(zoned).utf8()).isEqualTo(plain);
  }

  @Test
  void anAdapterOfTheApplicationWins() {
    JsonDeserializer<Instant> millis =
        (json, type, context) -> Instant.ofEpochMilli(json.getAsLong());
    Gson gson = new GsonBuilder().registerTypeAdapter(Instant.class, millis).create();

    assertThat(GsonCodec.of(gson, Instant.class).decode(Bytes.of("1000")))
        .isEqualTo(Instant.ofEpochSecond(1));
  }

  @Test
  void aValueThatIsNoTimeIsRefused() {
    for (Codec<Instant> codec : codecs(Instant.class).values()) {
      for (String json : List.of("\"soon\"", "[1,2]", "true", "{\"seconds\":\"x\"}")) {
        assertThatThrownBy(() -> codec.decode(Bytes.of(json)))
            .as(json)
            .isInstanceOf(IllegalArgumentException.class);
      }
    }
    assertThatThrownBy(() -> GsonCodec.of(Instant.class).decode(Bytes.of("1e9999")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void gsonRefusesAWholeNumberWhichMayBeSecondsOrMilliseconds() {
    for (Class<?> type : List.of(Instant.class, Duration.class, ZonedDateTime.class)) {
      assertThatThrownBy(() -> GsonCodec.of(type).decode(Bytes.of("1767323045123")))
          .hasMessageContaining("seconds or milliseconds");
    }
  }
}
