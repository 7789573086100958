package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.promises.Scene;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a worker logs when its handler ends the delivery. */
class OwnEndLogTest {
  private static final Duration HOUR = Duration.ofHours(1);

  enum End {
    ACK(Delivery::ack),
    NACK(Delivery::nack),
    DELAYED_NACK(item -> item.nack(HOUR)),
    POSTPONE(item -> item.postpone(HOUR)),
    FAIL(item -> item.fail(new IOException("planned"))),
    RELEASE(Delivery::release),
    CLOSE(Delivery::close);

    @SuppressWarnings("ImmutableEnumChecker")
    final Consumer<Delivery<String>> call;

    End(Consumer<Delivery<String>> call) {
      this.call = call;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHandlerThatEndsItsDeliveryLogsNoLoss(End end) {
    assertThat(linesOfWorker((scene, item) -> end.call.accept(item))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void neitherDoesAnotherThreadThatEndsItForTheHandler(End end) {
    Step elsewhere =
        (scene, item) -> {
          var client = scene.anna.coordinator.client();
          Environment.of(client).startThread("helper", () -> end.call.accept(item));
          Deadline.after(Duration.ofSeconds(1), client).await(new CompletableFuture<>());
        };
    assertThat(linesOfWorker(elsewhere)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aDeadLetterIsLogged(End end) {
    List<String> lines =
        linesOfWorker(
            QueueOptions.DEFAULT.withDeliveriesMax(1), (scene, item) -> end.call.accept(item));

    assertThat(lines)
        .hasSize(end == End.ACK || end == End.POSTPONE ? 0 : 1)
        .allMatch(line -> line.contains("becomes a dead letter"));
  }

  @Test
  void soIsOneByAPermanentFailure() {
    assertThat(linesOfWorker((scene, item) -> item.fail(new PermanentFailureException("planned"))))
        .singleElement()
        .asString()
        .contains("becomes a dead letter");
  }

  @Test
  void anItemThatWasLostBeforeIsStillLogged() {
    Step late =
        (scene, item) -> {
          var client = scene.anna.coordinator.client();
          var _ = client.kv().delete(item.key());
          Deadline.after(Duration.ofSeconds(1), client)
              .awaitUninterruptibly(new CompletableFuture<>());
          item.nack();
        };
    assertThat(linesOfWorker(late)).singleElement().asString().contains("was lost");
  }

  private interface Step {
    void run(Scene scene, Delivery<String> item) throws Exception;
  }

  private static List<String> linesOfWorker(Step firstDelivery) {
    return linesOfWorker(QueueOptions.DEFAULT, firstDelivery);
  }

  private static List<String> linesOfWorker(QueueOptions options, Step firstDelivery) {
    try (CapturedLog log = new CapturedLog(Worker.class.getName())) {
      Scene.run(scene -> {
        CoordinatedQueue<String> queue = scene.anna.coordinator.queue("q", Codec.UTF8, options);
        queue.put("item");
        queue.startWorker(
            1,
            item -> {
              scene.events.add("delivery");
              if (scene.events.size() == 1) {
                firstDelivery.run(scene, item);
              }
              return List.of();
            });
        scene.pass(5);
        assertThat(scene.events).isNotEmpty();
      });
      return log.lines("queue=q");
    }
  }
}
