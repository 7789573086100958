package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedSemaphore;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the code of {@code docs/recipes/locks.md} that changes the number of permits. */
@WithCluster
@Timeout(60)
class SetPermitsPageIT {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private static CoordinatedSemaphore example(Coordinator coordinator) throws InterruptedException {
    var limit = coordinator.config("config/uploads", Codec.DECIMAL, 5L);
    var uploads = coordinator.semaphore("uploads", Math.toIntExact(limit.get()));
    limit.follow(permits -> uploads.setPermits(Math.toIntExact(permits)));
    return uploads;
  }

  @Test
  void aNewInstanceNeverExceedsALoweredLimit(Client client) throws Exception {
    client.kv().put("config/uploads", "1").join();
    for (int start = 0; start < 20; start++) {
      try (Coordinator coordinator = Coordinator.of(client)) {
        CoordinatedSemaphore uploads = example(coordinator);
        assertThatIllegalArgumentException().isThrownBy(() -> uploads.taking(2));
      }
    }
  }

  @Test
  void theSemaphoreFollowsItsConfigurationAndIgnoresZero(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedSemaphore uploads = example(coordinator);
      try (CoordinatedHold all = uploads.taking(5).acquire(WAIT)) {
        client.kv().put("config/uploads", "0").join();
        assertThat(uploads.runIfFree(permit -> {})).isFalse();

        client.kv().put("config/uploads", "6").join();

        uploads.run(WAIT, sixth -> assertThat(all.isHeld()).isTrue());
      }
    }
  }
}
