package io.cornerstone.recipes.queue;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Acknowledgements that share a request, on real threads. */
@WithCluster
class SharedAcksIT {
  private static Delivery<String> take(WorkQueue<String> queue) throws Exception {
    queue.put("item").get(30, SECONDS);
    return queue.take().get(30, SECONDS);
  }

  @Test
  void aStageThatBlocksDoesNotHoldUpTheOthersOfItsRequest(Client client) throws Exception {
    TappedClient tapped = new TappedClient(client);
    QueueOptions options = QueueOptions.DEFAULT.withPrefetch(10);
    try (SessionKeeper sessions = SessionKeeper.start(tapped.client(), Duration.ofSeconds(60));
        WorkQueue<String> queue = new WorkQueue<>(sessions, "shared", Codec.UTF8, options)) {
      Delivery<String> alone = take(queue);
      Delivery<String> first = take(queue);
      Delivery<String> second = take(queue);
      CompletableFuture<Void> gate = tapped.holdNext("commit");
      var _ = alone.ack();
      CompletableFuture<Void> firstAck = first.ack();
      CompletableFuture<Void> secondAck = second.ack();
      CompletableFuture<Void> both = firstAck.thenRun(secondAck::join);

      gate.complete(null);

      try {
        assertThat(both).succeedsWithin(Duration.ofSeconds(30));
      } finally {
        secondAck.cancel(false);
      }
    }
  }
}
