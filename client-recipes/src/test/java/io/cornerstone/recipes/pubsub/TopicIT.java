package io.cornerstone.recipes.pubsub;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

@WithCluster
class TopicIT {
  @Test
  void aSubscriberGoesOnBehindTheLastMessageItKnows(Client client) throws Exception {
    Topic<Long> topic = new Topic<>(client, "topic", Codec.DECIMAL);
    long first = topic.publish(1L).get(30, SECONDS);
    topic.publish(2L).get(30, SECONDS);
    client.kv().put("topic", "no number").join();
    client.kv().delete("topic").join();
    topic.publish(3L).get(30, SECONDS);
    BlockingQueue<Long> all = new LinkedBlockingQueue<>();
    BlockingQueue<Long> later = new LinkedBlockingQueue<>();
    CompletableFuture<WatchEnd> ended = new CompletableFuture<>();

    Registration replay = topic.subscribeFrom(first, (message, revision) -> all.add(message));
    topic.subscribeFrom(
        first + 1,
        new Topic.Subscriber<>() {
          @Override
          public void onMessage(Long message, long revision) {
            later.add(message);
            throw new IllegalStateException("a subscriber of the test that throws");
          }

          @Override
          public void onUndecodable(long revision, RuntimeException cause) {
            throw cause;
          }

          @Override
          public void onEnded(WatchEnd end) {
            ended.complete(end);
          }
        });
    topic.publish(4L).get(30, SECONDS);

    for (long expected = 1; expected <= 4; expected++) {
      assertThat(all.poll(30, SECONDS)).isEqualTo(expected);
    }
    assertThat(later.poll(30, SECONDS)).isEqualTo(2);
    assertThat(later.poll(30, SECONDS)).isEqualTo(3);
    assertThat(later.poll(30, SECONDS)).isEqualTo(4);
    replay.close();
    client.close();
    assertThat(ended.get(30, SECONDS)).isInstanceOf(WatchEnd.Closed.class);
  }

  /** The read completes only on the one callback thread, so a wait for it would be in vain. */
  @Test
  void aSubscriptionInACallbackDoesNotWait(Client other) throws Exception {
    ExecutorService callbacks = Executors.newSingleThreadExecutor();
    try (Client client = Client.connect(other.config().withCallbackExecutor(callbacks))) {
      Topic<Long> topic = new Topic<>(client, "nested", Codec.DECIMAL);
      CompletableFuture<Long> received = new CompletableFuture<>();
      CompletableFuture<Boolean> mayWait = new CompletableFuture<>();
      new Topic<>(client, "outer", Codec.DECIMAL)
          .subscribeFrom(
              client.kv().put("outer", "1").join().revision(),
              (first, at) -> {
                topic.subscribe((message, revision) -> received.complete(message));
                mayWait.complete(Environment.of(client).mayBlock());
                var _ = topic.publish(7L);
              });

      assertThat(mayWait.get(30, SECONDS)).isFalse();
      assertThat(Environment.of(client).mayBlock()).isTrue();
      assertThat(received.get(30, SECONDS)).isEqualTo(7);
    } finally {
      callbacks.shutdown();
    }
  }
}
