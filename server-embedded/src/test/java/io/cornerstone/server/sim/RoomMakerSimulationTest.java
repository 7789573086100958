package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberTuning;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a member does by itself after one write has found no room. */
class RoomMakerSimulationTest {
  private static final long QUOTA = MemberLimits.DEFAULT.quotaBytes();
  private static final String VALUE = "v".repeat(2000);

  /** Compacts one key per second. */
  private static final MemberTuning SLOW =
      new MemberTuning(
          1, true, true, Duration.ofMillis(100), Duration.ofMinutes(10), 1, Duration.ofSeconds(1));

  private final LoneMember lone = LoneMember.start(SLOW);

  RoomMakerSimulationTest() throws IOException {}

  /** Revisions 2 to 65. */
  private void write(int keys) {
    for (int i = 0; i < 64; i++) {
      lone.put("key" + i % keys, VALUE).join();
    }
  }

  private boolean makeRoom(long cost) {
    CompletableFuture<Boolean> result = lone.running().makeRoom(cost);
    lone.run(20);
    return result.join();
  }

  @Test
  void theOlderHalfGoesWithoutTheFurtherPauses() {
    write(2);
    long before = lone.running().storeBytes();

    assertThat(makeRoom(QUOTA - before)).isTrue();
    lone.run(3000); // Thirty with the pauses.

    assertThat(lone.running().compactRevision()).isEqualTo(33);
    assertThat(lone.running().storeBytes()).isBetween(before * 4 / 10, before * 6 / 10);
  }

  @Test
  void itHalvesAgainUntilTheWriteFits() {
    write(2);

    assertThat(makeRoom(QUOTA - lone.running().storeBytes() / 4)).isTrue();
    lone.run(60_000);

    assertThat(lone.running().compactRevision()).isEqualTo(57); // After 33 and 49.
  }

  @Test
  void itGivesUpWhenNoHistoryIsLeft() {
    write(2);

    assertThat(makeRoom(QUOTA - 1)).isTrue();
    lone.run(60_000);

    assertThat(lone.running().compactRevision()).isEqualTo(65);
    assertThat(makeRoom(QUOTA - 1)).isFalse();
  }

  @Test
  void aWriteThatNeverFitsRaisesTheAlarmAmidSmallWrites() {
    write(2);

    repeatAmidSmallWrites(QUOTA - VALUE.length());

    assertThat(lone.running().alarms()).hasSize(1);
    assertThat(lone.running().compactRevision()).isBetween(65L, 3 * 65L);
  }

  @Test
  void theHistoryOfLaterWritesRaisesNoAlarm() {
    write(2);

    repeatAmidSmallWrites(QUOTA - 5L * VALUE.length());

    assertThat(lone.running().alarms()).isEmpty();
    assertThat(lone.running().compactRevision()).isGreaterThan(3 * 65L);
  }

  @Test
  void writesThatArriveWhileRoomIsMadeRaiseNoAlarm() {
    write(2);
    long roomBytes = 5L * VALUE.length();

    CompletableFuture<Void> begun =
        lone.running()
            .makeRoom(QUOTA - roomBytes)
            .thenRun(() -> IntStream.range(0, 200).forEach(_ -> lone.beginPut("key0", VALUE)));
    lone.run(60_000);

    assertThat(begun).isCompleted();
    assertThat(lone.running().compactRevision()).isGreaterThanOrEqualTo(65);
    assertThat(lone.running().storeBytes()).as("with their history").isGreaterThan(roomBytes);
    assertThat(lone.running().alarms()).isEmpty();
  }

  private void repeatAmidSmallWrites(long cost) {
    for (int i = 0; i < 300; i++) {
      var _ = lone.running().makeRoom(cost);
      var _ = lone.put("key0", VALUE);
      var _ = lone.put("key1", VALUE);
    }
  }

  @Test
  void aWriteAsLargeAsTheQuotaTakesNoHistory() {
    write(2);

    assertThat(makeRoom(QUOTA)).isFalse();
    lone.run(60_000);

    assertThat(lone.running().compactRevision()).isEqualTo(-1);
  }

  @Test
  void keysThatWereWrittenOnceAreNoHistory() {
    write(64);

    assertThat(makeRoom(QUOTA - 1)).isFalse();
    assertThat(lone.running().compactRevision()).isEqualTo(-1);
  }
}
