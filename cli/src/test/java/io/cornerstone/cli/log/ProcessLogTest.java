package io.cornerstone.cli.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class ProcessLogTest {
  private final List<String> lines = new ArrayList<>();

  private ProcessLog log(LogSettings settings) {
    return new ProcessLog(settings, List.of(lines::add), fixedClock(1_500), System.err);
  }

  /** Returns a clock that always shows the same time, in milliseconds since 1970. */
  static InstantSource fixedClock(long millis) {
    return InstantSource.fixed(Instant.ofEpochMilli(millis));
  }

  @SuppressWarnings("NullAway") // It does not read the nullness of elements from class files.
  private static void write(ProcessLog log, String pattern, @Nullable Object... arguments) {
    log.write(
        Level.WARN, "member/RaftLoop.java:12", () -> MessageParts.of(pattern, arguments), null);
  }

  @Test
  void aJsonLineHasEtcdsFieldsInEtcdsOrder() {
    write(
        log(LogSettings.DEFAULT),
        "peer {} lost: peer={} took={} urls={}",
        7,
        "a\"b\n",
        12L,
        List.of("u"));
    assertThat(lines)
        .containsExactly(
            "{\"level\":\"warn\",\"ts\":\"1970-01-01T00:00:01.500000Z\","
                + "\"caller\":\"member/RaftLoop.java:12\",\"msg\":\"peer 7 lost\","
                + "\"peer\":\"a\\\"b\\n\",\"took\":12,\"urls\":[\"u\"]}\n");
  }

  @Test
  void aConsoleLineHasTheSameFieldsInColumns() {
    write(log(LogSettings.DEFAULT.withFormat(LogSettings.Format.CONSOLE)), "lost\n: peer={}", "a");
    assertThat(lines)
        .containsExactly(
            "1970-01-01T00:00:01.500000Z\twarn\tmember/RaftLoop.java:12\tlost\\n"
                + "\t{\"peer\":\"a\"}\n");
  }

  @Test
  void aMessageWithoutFieldsIsText() {
    write(log(LogSettings.DEFAULT), "kept: {} of member={}, and more", 1, "m");
    assertThat(parsed().get("msg").getAsString()).isEqualTo("kept: 1 of member=m, and more");
  }

  @Test
  void missingValuesAndNullsDoNotBreakALine() {
    write(log(LogSettings.DEFAULT), "odd: a={} b={} c={}", null, "x");
    assertThat(parsed().get("a").getAsString()).isEqualTo("null");
    assertThat(parsed().get("b").getAsString()).isEqualTo("x");
    assertThat(parsed().has("c")).isFalse();
  }

  @Test
  void aFailureIsOnTheSameLine() {
    log(LogSettings.DEFAULT)
        .write(
            Level.ERROR,
            "a/B.java:1",
            () -> new MessageParts("broken", Map.of()),
            new IllegalStateException("why"));
    assertThat(lines).singleElement().asString().containsOnlyOnce("\n");
    assertThat(parsed().get("error").getAsString()).contains("why");
    assertThat(parsed().get("stacktrace").getAsString()).contains("ProcessLogTest");
  }

  private JsonObject parsed() {
    return JsonParser.parseString(lines.get(0)).getAsJsonObject();
  }

  @Test
  void filtersByEtcdsLevels() {
    assertThat(log(LogSettings.DEFAULT).isEnabled("a", Level.DEBUG)).isFalse();
    assertThat(log(LogSettings.DEFAULT).isEnabled("a", Level.INFO)).isTrue();
    assertThat(log(LogSettings.DEFAULT.withLevel("debug")).isEnabled("a", Level.DEBUG)).isTrue();
    assertThat(log(LogSettings.DEFAULT.withLevel("debug")).isEnabled("io.grpc.x", Level.DEBUG))
        .as("one line per frame")
        .isFalse();
    assertThat(
            log(LogSettings.DEFAULT)
                .isEnabled(
                    "io.grpc.netty.shaded.io.grpc.netty.NettyServerTransport.connections",
                    Level.INFO))
        .as("one stack trace per connection with another protocol")
        .isFalse();
    assertThat(log(LogSettings.DEFAULT.withLevel("fatal")).isEnabled("a", Level.ERROR)).isFalse();
  }

  @Test
  void reportsAFailingOutputOnceAndKeepsWritingToTheOthers() {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    LogOutput broken =
        line -> {
          throw new IOException("disk is full");
        };
    ProcessLog log =
        new ProcessLog(
            LogSettings.DEFAULT,
            List.of(broken, lines::add),
            fixedClock(0),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    write(log, "one");
    write(log, "two");
    assertThat(lines).hasSize(2);
    assertThat(err.toString(StandardCharsets.UTF_8).lines())
        .singleElement()
        .asString()
        .endsWith("disk is full");
  }

  @Test
  void aSlowOutputDoesNotBlockAndDroppedLinesAreCounted() {
    CountDownLatch isWriting = new CountDownLatch(1);
    CountDownLatch mayWrite = new CountDownLatch(1);
    LogThread thread = new LogThread();
    thread.execute(() -> {
      isWriting.countDown();
      awaitQuietly(mayWrite);
    });
    awaitQuietly(isWriting);
    List<Integer> written = new ArrayList<>();
    for (int i = 0; i < LogThread.WAITING_MAX + 5; i++) {
      int line = i;
      thread.execute(() -> written.add(line));
    }
    mayWrite.countDown();
    thread.close();
    assertThat(written).hasSize(LogThread.WAITING_MAX).isSorted();
    assertThat(thread.takeDropped()).isEqualTo(5);
    assertThat(thread.takeDropped()).isZero();
    thread.execute(() -> written.add(-1));
    assertThat(written).as("written by the caller once the thread has ended").endsWith(-1);
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void namesTheCallerByPackageAndClass() {
    assertThat(CallSite.caller("io.grpc.netty.NettyServer")).isEqualTo("netty/NettyServer");
    assertThat(new ProcessLogger("x").isTraceEnabled()).isFalse();
  }

  @Test
  void rejectsOutputsThatDoNotFitTogether() {
    assertThatThrownBy(() -> LogSettings.DEFAULT.withOutputs(List.of("default", "stdout")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("multi logoutput for \"default\" is not supported yet");
    Optional<LogRotation> rotation = Optional.of(LogRotation.parse("{}"));
    for (List<String> outputs : List.of(List.of("stderr"), List.of("a.log", "b.log"))) {
      assertThatThrownBy(() -> new LogSettings("info", LogSettings.Format.JSON, outputs, rotation))
          .hasMessageContaining("single file path");
    }
  }
}
