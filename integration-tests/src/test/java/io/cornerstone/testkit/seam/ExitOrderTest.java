package io.cornerstone.testkit.seam;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ExitOrderTest {
  @Test
  void stopsWhenEachUserIsClosedOrRemoved() {
    ExitOrder order = new ExitOrder(Duration.ofSeconds(30));
    AtomicInteger checksUntilClosed = new AtomicInteger(3);
    var unused = order.addUser(() -> checksUntilClosed.decrementAndGet() > 0);
    order.addUser(() -> true).run();
    AtomicInteger leftAtStop = new AtomicInteger(-1);

    order.afterUsers(() -> leftAtStop.set(checksUntilClosed.get()));

    assertThat(leftAtStop).hasValue(0);
  }

  @Test
  void stopsBesideAUserThatNeverCloses() {
    ExitOrder order = new ExitOrder(Duration.ofMillis(1));
    var unused = order.addUser(() -> true);
    AtomicBoolean isStopped = new AtomicBoolean();

    order.afterUsers(() -> isStopped.set(true));

    assertThat(isStopped).isTrue();
  }
}
