package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.promises.Scene;
import org.junit.jupiter.api.Test;

class LetterByIdTest {
  private static String bury(Scene scene, CoordinatedQueue<String> queue, String payload)
      throws InterruptedException {
    String id = queue.put(payload);
    assertThat(queue.deadLetter(id)).isEmpty();
    scene.world.await(queue.take().fail(new PermanentFailureException("bad " + payload)));
    return id;
  }

  @Test
  void findsAndDeletesOneLetter() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = scene.anna.coordinator.queue("q", Codec.UTF8);
      bury(scene, queue, "a");
      String id = bury(scene, queue, "b");

      DeadLetter<String> letter = queue.deadLetter(id).orElseThrow();
      assertThat(letter.payload()).isEqualTo("b");
      assertThat(letter.lastFailure().orElseThrow().error()).contains("bad b");
      queue.delete(letter);

      assertThat(queue.deadLetter(id)).isEmpty();
      assertThat(queue.deadLetters(5)).map(DeadLetter::payload).containsExactly("a");
      assertThatIllegalArgumentException().isThrownBy(() -> queue.deadLetter("no id"));
    });
  }

  @Test
  void aLetterThatWasReplayedIsNeitherFoundNorDeleted() {
    Scene.run(scene -> {
      CoordinatedQueue<String> queue = scene.anna.coordinator.queue("q", Codec.UTF8);
      DeadLetter<String> letter = queue.deadLetter(bury(scene, queue, "a")).orElseThrow();

      queue.replay(letter);
      queue.delete(letter);

      assertThat(queue.deadLetter(letter.itemId())).isEmpty();
      assertThat(queue.take().payload()).isEqualTo("a");
    });
  }
}
