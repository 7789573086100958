package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a worker logs for a handler that ends its delivery itself, and then throws. */
class WorkerLogSimulationTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void anAcknowledgedItemDoesNotReturn() {
    assertLogged(2, item -> item.ack(), "was acknowledged and does not return", 0);
    assertLogged(1, item -> item.ack(), "was acknowledged and does not return", 0);
  }

  @Test
  void anItemReturnsIfItsAcknowledgementIsRefused() {
    Op twice = Op.put("same", "key");
    assertLogged(2, item -> item.ack(twice, twice), "will be delivered again", 0);
  }

  @Test
  void theWayInWhichTheHandlerHasGivenTheItemBackCounts() {
    assertLogged(1, item -> item.postpone(HOUR), "will be delivered again", 0);
    assertLogged(2, item -> item.fail(new PermanentFailureException("no")), "dead letter", 1);
  }

  private static void assertLogged(
      int deliveriesMax, Consumer<Delivery<String>> end, String outcome, int deadLetters) {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
          QueueOptions options =
              QueueOptions.DEFAULT.withDeliveriesMax(deliveriesMax).withBackoff(HOUR, HOUR);
          WorkQueue<String> queue = new WorkQueue<>(sessions, "q", Codec.UTF8, options);
          try (CapturedLog log = new CapturedLog()) {
            var _ =
                Worker.start(
                    queue,
                    1,
                    item -> {
                      end.accept(item);
                      throw new ArithmeticException();
                    });
            world.await(queue.put("a"));
            world.advance(Duration.ofSeconds(10));

            assertThat(log.lines("queue=q")).singleElement().asString().contains(outcome);
            assertThat(world.await(queue.counts()).dead()).isEqualTo(deadLetters);
          }
        });
  }
}
