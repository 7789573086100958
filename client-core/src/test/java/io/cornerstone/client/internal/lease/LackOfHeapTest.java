package io.cornerstone.client.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.client.lease.LeaseState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The timers of leases go on after the application has filled the heap for a moment. */
class LackOfHeapTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final AtomicBoolean isHeapFull = new AtomicBoolean(true);

  private void allocate() {
    if (isHeapFull.getAndSet(false)) {
      throw new OutOfMemoryError("on purpose");
    }
  }

  private void linkALambda() {
    try {
      allocate();
    } catch (OutOfMemoryError e) {
      throw new InternalError(e);
    }
  }

  @Test
  void theLoopRepeatsATimer() {
    assertThatTheLoopRepeats(this::allocate);
  }

  @Test
  void theLoopRepeatsATimerThatCouldNotLinkALambda() {
    assertThatTheLoopRepeats(this::linkALambda);
  }

  private static void assertThatTheLoopRepeats(Runnable step) {
    Loop loop = SystemSeams.create().loop();
    CompletableFuture<Void> done = new CompletableFuture<>();

    loop.scheduleRepeatable(
        0,
        () -> {
          step.run();
          done.complete(null);
        });

    assertThat(done).succeedsWithin(Duration.ofSeconds(30));
    loop.end();
  }

  @Test
  void theScheduleKeepsALeaseWhoseStepHasFailed() {
    List<LeaseState> states = new ArrayList<>();
    KeepAliveSchedule schedule =
        new KeepAliveSchedule(
            new KeepAliveSchedule.Output() {
              @Override
              public void send(long lease) {
                allocate();
              }

              @Override
              public void sendAlone(long lease, long sentAt, long timeoutNanos) {}

              @Override
              public void state(long lease, LeaseState state) {
                states.add(state);
              }

              @Override
              public void restart(String reason) {}
            });
    schedule.streamOpened(0);
    schedule.add(0, 1, Validity.from(0, 9 * SECOND));

    assertThatThrownBy(() -> schedule.tick(3 * SECOND)).hasMessage("on purpose");
    schedule.tick(10 * SECOND);

    assertThat(states).last().isInstanceOf(LeaseState.Lost.class);
  }
}
