package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.recipes.promises.Scene;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocking {@code take} and {@code poll} leave no item with a caller that has gone. */
class BlockingTakesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  enum Call {
    TAKE,
    POLL;

    Delivery<String> on(App app) throws InterruptedException {
      return this == TAKE ? queue(app).take() : queue(app).poll(Duration.ofHours(1)).orElseThrow();
    }
  }

  /** A thread that waits for an item, and acknowledges it. */
  private record Waiter(Thread thread, CompletableFuture<Boolean> result) {
    static Waiter start(Scene scene, Call call) {
      CompletableFuture<Thread> thread = new CompletableFuture<>();
      CompletableFuture<Boolean> result =
          scene.anna.run(() -> {
            thread.complete(Thread.currentThread());
            try (Delivery<String> item = call.on(scene.anna)) {
              scene.events.add(item.payload());
              Blocking.getUninterruptibly(scene.anna.coordinator.client(), item.ack());
            }
          });
      scene.pass(1);
      return new Waiter(thread.join(), result);
    }

    void interrupt(Scene scene) {
      Environment.of(scene.anna.coordinator.client()).interrupt(thread);
    }

    Throwable failure(Scene scene) {
      return scene.world.await(result.handle((done, failure) -> failure));
    }
  }

  private static CoordinatedQueue<String> queue(App app) {
    return app.coordinator.queue("q", Codec.UTF8);
  }

  private static void assertFirstDelivery(App app, String payload) throws InterruptedException {
    Delivery<String> item = queue(app).poll(Duration.ofSeconds(3)).orElseThrow();
    assertThat(item.payload()).isEqualTo(payload);
    assertThat(item.deliveries()).isOne();
    Blocking.get(app.coordinator.client(), item.ack());
  }

  @ParameterizedTest
  @EnumSource
  void waitsForAnItem(Call call) {
    Scene.run(scene -> {
      Waiter waiter = Waiter.start(scene, call);
      assertThat(waiter.result()).isNotDone();

      queue(scene.bert).put("item");

      scene.world.await(waiter.result());
      assertThat(scene.events).containsExactly("item");
      assertThat(queue(scene.bert).counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));
    });
  }

  @ParameterizedTest
  @EnumSource
  void anInterruptWithdrawsTheRequest(Call call) {
    Scene.run(scene -> {
      Waiter waiter = Waiter.start(scene, call);

      waiter.interrupt(scene);

      assertThat(waiter.failure(scene)).isInstanceOf(InterruptedException.class);
      queue(scene.bert).put("item");
      scene.pass(1);
      assertFirstDelivery(scene.bert, "item");
    });
  }

  /** The interrupts come ever later: before the claim, during it, and finally after it. */
  @ParameterizedTest
  @EnumSource
  void anInterruptAtAnyMomentLosesNoItem(Call call) {
    Scene.run(scene -> {
      for (int micros = 0; scene.events.isEmpty(); micros += 250) {
        String payload = "item " + micros;
        Waiter waiter = Waiter.start(scene, call);
        queue(scene.bert).put(payload);
        scene.world.advance(Duration.ofNanos(micros * 1_000L));

        waiter.interrupt(scene);

        scene.pass(1);
        assertThat(waiter.result()).isDone();
        if (!scene.events.contains(payload)) {
          assertFirstDelivery(scene.bert, payload);
        }
        assertThat(queue(scene.bert).counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));
      }
    });
  }

  @Test
  void aTimeoutWithdrawsTheRequest() {
    Scene.run(scene -> {
      assertThat(queue(scene.anna).poll(SECOND)).isEmpty();

      queue(scene.bert).put("item");
      scene.pass(1);

      assertFirstDelivery(scene.bert, "item");
    });
  }

  @Test
  void theShortestTimeoutFindsAnItemThatIsThere() {
    Scene.run(scene -> {
      queue(scene.anna).put("item");

      assertThat(queue(scene.anna).poll(Duration.ZERO)).isPresent();
      assertThat(queue(scene.anna).poll(Duration.ZERO)).isEmpty();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> queue(scene.anna).poll(Duration.ofNanos(-1)));
    });
  }

  @ParameterizedTest
  @EnumSource
  void closingTheCoordinatorEndsTheWait(Call call) {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = queue(scene.anna);
      Waiter waiter = Waiter.start(scene, call);

      scene.anna.coordinator.close();

      assertThat(waiter.failure(scene)).hasMessage("the coordinator is closed");
      assertThatIllegalStateException().isThrownBy(queue::take);
      assertThatIllegalStateException().isThrownBy(() -> queue.poll(SECOND));
    });
  }
}
