package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.Coordinator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** {@code tryAcquire()} of locks, permits and rate limiters. */
class TryAcquireSimulationTest {
  private static final List<Function<Coordinator, CoordinatedAccess>> EXCLUSIVE =
      List.of(
          of -> of.lock("lock"),
          of -> of.cohortLock("cohort"),
          of -> of.locks("one", "two"),
          of -> of.readWriteLock("write").write(),
          of -> of.semaphore("permit", 1),
          of -> of.semaphore("permits", 3).taking(2));

  @Test
  void eachKindIsTakenOnlyIfItIsFreeAndAnyThreadClosesIt() {
    Pair.run(pair -> {
      for (var kind : EXCLUSIVE) {
        CoordinatedHold hold = kind.apply(pair.anna).tryAcquire().orElseThrow();
        assertThat(hold.isHeld()).isTrue();
        assertThat(kind.apply(pair.anna).tryAcquire()).isEmpty();
        assertThat(kind.apply(pair.bert).tryAcquire()).isEmpty();

        pair.world.await(onThread(pair.anna, hold::close));

        kind.apply(pair.bert).acquire(WAIT).close();
      }
    });
  }

  @Test
  void readersShareTheLock() {
    Pair.run(pair -> {
      assertThat(pair.anna.readWriteLock("a").read().tryAcquire()).isPresent();
      assertThat(pair.bert.readWriteLock("a").read().tryAcquire()).isPresent();
      assertThat(pair.bert.readWriteLock("a").write().tryAcquire()).isEmpty();
    });
  }

  @Test
  void aTryInsideTheSameLockFindsItTaken() {
    Pair.run(pair -> {
      for (var kind : EXCLUSIVE) {
        CoordinatedAccess access = kind.apply(pair.anna);
        access.run(WAIT, hold -> assertThat(access.tryAcquire()).isEmpty());
      }
    });
  }

  @Test
  void anOutageIsNotTakenForAHolder() {
    Pair.run(pair -> {
      pair.world.isolate(pair.annasProcess);
      assertThatThrownBy(() -> pair.anna.lock("a").tryAcquire())
          .isInstanceOf(TimeoutException.class);
    });
  }

  @Test
  void aHoldTimeoutIsRefused() {
    Pair.run(pair ->
        assertThatIllegalStateException()
            .isThrownBy(() -> pair.anna.lock("a").withHoldTimeout(WAIT).tryAcquire())
            .withMessageContaining("tryAcquire has none"));
  }

  @Test
  void aLimiterGrantsOnlyAPermitThatIsFree() {
    Pair.run(pair -> {
      CoordinatedRateLimiter limiter = pair.anna.rateLimiter("api", 1, Duration.ofHours(1));
      assertThat(limiter.tryAcquire()).isTrue();
      assertThat(limiter.tryAcquire()).isFalse();
    });
  }
}
