package io.cornerstone.testkit.seam;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExitOrderTest {
  @Test
  void stopsWhenEachUserIsClosedOrRemoved() {
    ExitOrder order = new ExitOrder(Duration.ofSeconds(30), () -> 0);
    AtomicInteger checksUntilClosed = new AtomicInteger(3);
    var _ = order.addUser(() -> checksUntilClosed.decrementAndGet() > 0);
    order.addUser(() -> true).run();
    AtomicInteger leftAtStop = new AtomicInteger(-1);

    order.afterUsers(() -> leftAtStop.set(checksUntilClosed.get()));

    assertThat(leftAtStop).hasValue(0);
  }

  @Test
  void stopsBesideAUserThatNeverCloses() {
    AtomicLong hours = new AtomicLong();
    ExitOrder order =
        new ExitOrder(Duration.ofHours(2), () -> TimeUnit.HOURS.toNanos(hours.getAndIncrement()));
    var _ = order.addUser(() -> true);
    AtomicBoolean isStopped = new AtomicBoolean();

    order.afterUsers(() -> isStopped.set(true));

    assertThat(isStopped).isTrue();
    assertThat(hours).as("the start and two checks").hasValue(3);
  }
}
