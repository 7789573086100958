package io.cornerstone.recipes.queue;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.PatientClient;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The largest transactions of producers, and their conflicts, on a server. */
@WithCluster
class RacingProducersIT {
  private static final QueueOptions BOUNDED = QueueOptions.DEFAULT.withCapacity(1_000);

  private static <T> List<T> all(List<CompletableFuture<T>> futures) throws Exception {
    CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new)).get(60, SECONDS);
    return futures.stream().map(CompletableFuture::join).toList();
  }

  @Test
  void eachKeyGetsOneItemWhichCanBeCancelled(TestCluster cluster) throws Exception {
    try (Client client = PatientClient.of(cluster);
        SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
        WorkQueue<String> first = new WorkQueue<>(sessions, "race", Codec.UTF8, BOUNDED);
        WorkQueue<String> second = new WorkQueue<>(sessions, "race", Codec.UTF8, BOUNDED)) {
      List<CompletableFuture<String>> submitted = new ArrayList<>();
      for (int i = 0; i < 45; i++) {
        ItemOptions keyed = ItemOptions.DEFAULT.withDeduplicationKey("key " + i);
        submitted.add(first.submit("job", keyed));
        submitted.add(second.submit("job", keyed));
      }
      List<String> ids = all(submitted).stream().distinct().toList();
      assertThat(first.counts().get(60, SECONDS).waiting()).isEqualTo(45);

      assertThat(all(ids.stream().map(first::cancel).toList())).hasSize(45).containsOnly(true);
      assertThat(client.kv().get(KeyRange.prefix("race/unique/")).get(60, SECONDS).kvs()).isEmpty();
    }
  }
}
