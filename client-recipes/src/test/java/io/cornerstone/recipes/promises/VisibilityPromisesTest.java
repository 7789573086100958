package io.cornerstone.recipes.promises;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a handler is interrupted before its visibility timeout, and how extensions change that. */
class VisibilityPromisesTest {
  private interface Handler {
    void handle(Delivery<String> item) throws InterruptedException;
  }

  /** Starts a handler. The result is the guaranteed time of its item when it is interrupted. */
  private static CompletableFuture<Duration> start(Scene scene, int timeoutSeconds, Handler handler)
      throws Exception {
    QueueOptions options =
        QueueOptions.DEFAULT.withDeliveriesMax(1).withVisibilityTimeout(ofSeconds(timeoutSeconds));
    var queue = scene.anna.coordinator.queue("q", Codec.UTF8, options);
    CompletableFuture<Duration> interrupted = new CompletableFuture<>();
    queue.put("item");
    queue.startWorker(
        1,
        item -> {
          try {
            handler.handle(item);
            scene.events.add("returned");
            return List.of();
          } catch (InterruptedException e) {
            interrupted.complete(item.remaining());
            throw e;
          }
        });
    return interrupted;
  }

  private static void extendOften(Scene scene, Delivery<String> item, int seconds)
      throws InterruptedException {
    for (int i = 0; i < 5 * seconds; i++) {
      item.extend(ofSeconds(1));
      scene.anna.sleep(200);
    }
  }

  private static List<String> errors(Scene scene) throws InterruptedException {
    scene.pass(30);
    return scene.bert.coordinator.queue("q", Codec.UTF8).deadLetters(10).stream()
        .map(letter -> letter.lastFailure().orElseThrow().error())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4, 30})
  void aHandlerThatExtendsByASecondFiveTimesASecondCompletes(int timeoutSeconds) {
    Scene.run(scene -> {
      var interrupted = start(scene, timeoutSeconds, item -> extendOften(scene, item, 20));
      assertThat(errors(scene)).isEmpty();
      assertThat(interrupted).isNotDone();
      assertThat(scene.events).containsExactly("returned");
    });
  }

  @Test
  void aHandlerThatNoLongerExtendsIsStoppedAQuarterBeforeItsLimit() {
    Scene.run(scene -> {
      var interrupted =
          start(
              scene,
              4,
              item -> {
                extendOften(scene, item, 5);
                scene.anna.sleepUntilInterrupted();
              });
      assertThat(scene.await(interrupted)).isBetween(ofMillis(240), ofMillis(250));
      assertThat(errors(scene))
          .containsExactly(
              "the visibility timeout has passed or is near: a handler is interrupted up to a"
                  + " second before it");
    });
  }

  @Test
  void aLongExtensionDoesNotRaiseTheMargin() {
    Scene.run(scene -> {
      var interrupted =
          start(
              scene,
              1,
              item -> {
                item.extend(ofSeconds(8));
                scene.anna.sleepUntilInterrupted();
              });
      assertThat(scene.await(interrupted)).isBetween(ofMillis(240), ofMillis(250));
    });
  }

  @Test
  void aShortExtensionDoesNotBringTheNextCheckForward() {
    Scene.run(scene -> {
      var interrupted =
          start(
              scene,
              30,
              item -> {
                item.extend(ofSeconds(1));
                scene.anna.sleep(900);
              });
      assertThat(errors(scene)).isEmpty();
      assertThat(interrupted).isNotDone();
    });
  }

  @Test
  void extensionsKeepTheMarginOfTheSession() {
    Scene.run(scene -> {
      var interrupted = start(scene, 30, item -> extendOften(scene, item, 60));
      scene.pass(15);
      assertThat(interrupted).isNotDone();
      var session = scene.anna.coordinator.sessions().current().orElseThrow();
      var left = interrupted.thenApply(ofItem -> session.remaining());
      scene.world.isolate(scene.anna.process);
      assertThat(scene.await(left)).isBetween(ofMillis(990), ofSeconds(1));
    });
  }

  @Test
  void theFailureNamesTheVisibilityTimeoutOnlyIfThatHasStoppedTheWork() {
    Scene.run(scene -> {
      var queue = scene.anna.coordinator.queue("q", Codec.UTF8);
      queue.put("slow");
      queue.put("cut off");
      Delivery<String> slow = scene.await(queue.async().take());
      slow.extend(ofSeconds(2));
      assertThat(scene.failureOf(slow.callAsync(CompletableFuture::new)))
          .hasMessageEndingWith("up to a second before the visibility timeout");

      Delivery<String> cutOff = scene.await(queue.async().take());
      var work = cutOff.callAsync(CompletableFuture::new);
      scene.world.isolate(scene.anna.process);
      for (int i = 0; i < 100 && !work.isDone(); i++) {
        cutOff.extend(ofMillis(700));
        scene.world.advance(ofMillis(200));
      }
      assertThat(scene.failureOf(work)).hasMessageNotContaining("visibility");
    });
  }
}
