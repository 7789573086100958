package io.cornerstone.client.internal.transport;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.client.fake.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ThrottleTest {
  private final Steps loop = new Steps();
  private final FakeEnv env = new FakeEnv(loop);
  private final Throttle throttle = env.transport(Runnable::run).throttle();
  private final List<Long> applied = new ArrayList<>();
  private final List<Long> late = new ArrayList<>();
  private int room;
  private int inProgress;
  private int attempts;

  @Test
  void aBurstNeedsFewFurtherAttemptsAndKeepsTheMemberBusy() {
    room = 50;
    LongStream.range(0, 2000).forEach(this::send);

    pass(2000 / room * 10 + 20);

    assertThat(applied).hasSize(2000).isSorted();
    assertThat(attempts).isLessThan(2000 + 2000 * 4 / 3);
    assertThat(throttle.isActive()).isFalse();
  }

  @Test
  void aMemberWithoutRoomGetsFewAttempts() {
    LongStream.range(0, 2000).forEach(this::send);

    pass(4900);
    assertThat(attempts - 2000).isBetween(5, 60);
    pass(200);
    assertThat(late).hasSizeGreaterThan(1990);
  }

  @Test
  void findsRoomThatOtherClientsHaveLeft() {
    LongStream.range(0, 2000).forEach(this::send);
    pass(1000);
    room = 200;

    pass(1500);

    assertThat(applied).hasSize(2000);
  }

  @Test
  void answersToReadsReleaseNoWrite() {
    send(1);
    throttle.answered(false);
    loop.run();
    assertThat(attempts).isEqualTo(1);
  }

  /** The member answers after 10 ms. */
  private void send(long ticket) {
    attempts++;
    if (inProgress >= room) {
      throttle.await(ticket, true, SECONDS.toNanos(5), () -> send(ticket), () -> late.add(ticket));
      return;
    }
    inProgress++;
    applied.add(ticket);
    env.schedule(
        MILLISECONDS.toNanos(10),
        () -> {
          inProgress--;
          throttle.answered(true);
          loop.run();
        });
  }

  private void pass(int millis) {
    for (int i = 0; i < millis; i++) {
      loop.run();
      env.pass(MILLISECONDS.toNanos(1));
    }
  }
}
