package io.cornerstone.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallWindowTest {
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  private final CallWindow window = new CallWindow();

  /** Fills the window, and answers all calls after this time. Returns their number. */
  private int roundTrip(long millis, boolean doCallsWait) {
    int calls = 0;
    while (window.tryTake(1)) {
      calls++;
    }
    for (int i = 0; i < calls; i++) {
      window.answered(1, Duration.ofMillis(millis).toNanos(), TIMEOUT_NANOS);
      window.release(1, doCallsWait);
    }
    return calls;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 100, 1500, 3000})
  void doublesInEachRoundTripOfAnyLink(long millis) {
    for (int size : new int[] {128, 256, 512, 1024, 2048, 2048}) {
      assertThat(roundTrip(millis, true)).isEqualTo(size);
    }
  }

  @Test
  void shrinksIfTheCallsWaitInQueues() {
    roundTrip(10, true);
    roundTrip(150, true);

    assertThat(roundTrip(300, true)).isEqualTo(512);
    assertThat(roundTrip(300, true)).isEqualTo(128);
  }

  @Test
  void doesNotGrowNearTheTimeout() {
    roundTrip(4000, true);

    assertThat(roundTrip(4000, true)).isEqualTo(128);
  }

  @Test
  void beginsSmallAgainAfterABurst() {
    roundTrip(1, true);
    roundTrip(1, false);

    assertThat(roundTrip(500, true)).isEqualTo(128);
    assertThat(roundTrip(500, true)).isEqualTo(256);
  }

  @Test
  void takesARequestThatIsLargerThanItself() {
    assertThat(window.tryTake(CallWindow.placesFor(10 << 20))).isTrue();
    assertThat(window.tryTake(1)).isFalse();
  }
}
