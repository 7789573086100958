package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.onThread;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedLock;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;

/** Tries of a lock that is held in the same process, on a thread that is interrupted. */
class PendingInterruptSimulationTest {
  private static void assertTimedTryThrows(Lock lock) {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> lock.tryLock(0, SECONDS)).isInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void aTryWithATimeOfZeroThrows() {
    Pair.run(pair -> {
      for (Lock lock :
          List.of(pair.anna.lock("a").asLock(), pair.anna.lock("b").async().asLock())) {
        lock.lock();
        pair.world.await(onThread(pair.anna, () -> assertTimedTryThrows(lock)));
        assertTimedTryThrows(lock);
        lock.unlock();
      }
      assertThat(pair.keys("a/") + pair.keys("b/")).isZero();
    });
  }

  @Test
  void theOtherTriesAnswerAndKeepTheInterrupt() {
    Pair.run(pair -> {
      CoordinatedLock lock = pair.anna.lock("a");
      pair.world.await(onThread(pair.anna, lock.asLock()::lock));
      Thread.currentThread().interrupt();

      assertThat(lock.asLock().tryLock()).isFalse();
      assertThat(Pair.isFree(lock)).isFalse();
      assertThat(Thread.interrupted()).isTrue();
    });
  }
}
