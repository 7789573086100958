package io.cornerstone.recipes.internal.plumbing;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetrySimulationTest {
  @Test
  void anUnknownOutcomeThatIsNotTransientIsRepeatedOnce() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          var passing = new IndeterminateException(StatusCode.UNAVAILABLE, null, "no answer");
          var lasting = new IndeterminateException(StatusCode.DATA_LOSS, null, "no usable answer");
          AtomicInteger attempts = new AtomicInteger();

          CompletableFuture<Outcome<Void>> outcome =
              Retry.outcome(
                  client,
                  () ->
                      CompletableFuture.failedFuture(
                          attempts.incrementAndGet() <= 3 ? passing : lasting),
                  failure -> false);
          world.advance(Duration.ofSeconds(10));

          assertThat(outcome).isCompletedWithValue(new Outcome.Unknown<>(lasting, lasting));
          assertThat(attempts).hasValue(5);
        });
  }
}
