package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.EtcdException;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.HoldTimeoutException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimiterPromisesTest {
  @Test
  void anInterruptedCallerHoldsUpNobody() {
    Scene.run(scene -> {
      CoordinatedRateLimiter limiter = scene.anna.coordinator.rateLimiter("l", 60, Scene.MINUTE);
      limiter.acquire(60);
      var large =
          scene.anna.run(() ->
              scene
                  .anna
                  .coordinator
                  .lock("a")
                  .withHoldTimeout(Duration.ofSeconds(2))
                  .run(Scene.MINUTE, hold -> limiter.acquire(60)));
      scene.pass(1);
      var small = scene.anna.run(limiter::acquire);
      assertThat(scene.failureOf(large)).isInstanceOf(HoldTimeoutException.class);
      assertThat(small).isCompleted();
    });
  }

  @Test
  void aTryBehindABacklogFailsAtOnceAndClosingEndsAllWaits() {
    Scene.run(scene -> {
      CoordinatedRateLimiter limiter = scene.anna.coordinator.rateLimiter("l", 1, Scene.MINUTE);
      limiter.acquire();
      var waits = Stream.generate(() -> scene.anna.run(limiter::acquire)).limit(5).toList();
      scene.pass(1);
      Duration start = scene.world.elapsed();
      assertThat(limiter.tryAcquire(Duration.ofMinutes(3))).isFalse();
      assertThat(scene.world.elapsed().minus(start).toSeconds()).isZero();
      scene.anna.coordinator.close();
      assertThat(waits)
          .extracting(scene::failureOf)
          .hasOnlyElementsOfType(IllegalStateException.class);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_000_000, Integer.MAX_VALUE})
  void aWholeBurstIsGrantedOnceInAPeriod(int permits) {
    Scene.run(scene -> {
      CoordinatedRateLimiter limiter =
          scene.anna.coordinator.rateLimiter("l", permits, Scene.MINUTE);
      assertThat(limiter.tryAcquire(permits, Duration.ZERO)).isTrue();
      assertThat(limiter.tryAcquire(permits, Duration.ofSeconds(58))).isFalse();
      assertThat(limiter.tryAcquire(permits, Duration.ofSeconds(62))).isTrue();
    });
  }

  @Test
  void aRefusedWriteReachesTheCaller() {
    Scene.run(scene -> {
      CoordinatedRateLimiter limiter =
          scene.anna.coordinator.rateLimiter(Scene.TOO_LARGE, 1, Scene.MINUTE);
      assertThat(scene.failureOf(scene.anna.run(limiter::acquire)))
          .isInstanceOf(EtcdException.class);
    });
  }
}
