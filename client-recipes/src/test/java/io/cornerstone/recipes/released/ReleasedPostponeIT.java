package io.cornerstone.recipes.released;

import static io.cornerstone.recipes.released.RecipesPeer.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A release shares a queue and timers with code that postpones their items. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedPostponeIT {
  private static final Duration MOMENT = Duration.ofMillis(100);
  private static final Duration HOUR = Duration.ofHours(1);

  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final Set<String> postponed = ConcurrentHashMap.newKeySet();
  private final Set<Integer> attempts = ConcurrentHashMap.newKeySet();

  private static <T> Class<? extends T> released(Class<? extends T> peer, Class<T> type)
      throws Exception {
    return RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
        .loadClass(peer.getName())
        .asSubclass(type);
  }

  private static Peer.Handlers handlers(TestCluster cluster, String name) throws Exception {
    return released(HandlersPeer.class, Peer.Handlers.class)
        .getConstructor(List.class, String.class)
        .newInstance(cluster.endpoints(), name);
  }

  private static void awaitCounts(Client client, String name, TimerCounts expected) {
    TimerStore store = new TimerStore(client, new TimerKeys(name));
    Eventually.holds(() -> store.counts().join().equals(expected));
  }

  private void postponeOnce(String payload, int attempt) {
    attempts.add(attempt);
    if (postponed.add(payload)) {
      throw new PostponeException(MOMENT);
    }
    handled.add(payload);
  }

  @Test
  void theReleaseFindsCancelsAndTakesAPostponedItem(TestCluster cluster, Client client)
      throws Exception {
    try (Peer released =
            released(RecipesPeer.class, Peer.class)
                .getConstructor(List.class)
                .newInstance(cluster.endpoints());
        Coordinator current = Coordinator.of(client)) {
      CoordinatedQueue<String> queue = current.queue("single", Codec.UTF8);
      String id = released.putOnce("single", "late", "key");
      get(queue.take().postpone(HOUR));
      assertThat(released.counts("single")).containsExactly(0L, 0L, 1L, 0L);
      assertThat(released.putOnce("single", "again", "key")).isEqualTo(id);
      assertThat(released.cancel("single", id)).isTrue();

      queue.put("soon", Duration.ZERO);
      for (int deliveries = 1; deliveries <= 2; deliveries++) {
        get(queue.take().postpone(Duration.ZERO));
        get(queue.take().postpone(MOMENT));
        Peer.Item item = get(released.take("single"));
        assertThat(item.deliveries()).isEqualTo(deliveries);
        item.nack().run();
      }
      assertThat(released.replayDead("single")).containsExactly("soon");
    }
  }

  @Test
  void bothReleasesTogetherHandleEverythingOnce(TestCluster cluster, Client client)
      throws Exception {
    try (Peer.Handlers released = handlers(cluster, "many");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedQueue<String> queue = current.queue("many", Codec.UTF8);
      queue.startWorker(
          2,
          item -> {
            postponeOnce(item.payload(), item.deliveries());
            return List.of();
          });
      current
          .timers("many", Codec.UTF8)
          .onDue(2, run -> postponeOnce(run.payload(), run.attempt()));
      for (int i = 0; i < 10; i++) {
        released.add(i);
      }
      Eventually.holds(() -> postponed.size() == 20);
      released.handle(handled::add);
      for (int i = 10; i < 30; i++) {
        released.add(i);
      }

      awaitCounts(client, "many", new TimerCounts(0, 0, 0, 0, 0));
      Eventually.holds(() -> get(queue.async().counts()).equals(new QueueCounts(0, 0, 0, 0)));
      assertThat(handled).hasSize(60).doesNotHaveDuplicates();
      assertThat(attempts).containsExactly(1);
    }
  }

  @Test
  void theReleaseRunsAPostponedTimerAndItsAdditionalRunAfterAPause(
      TestCluster cluster, Client client) throws Exception {
    try (Peer.Handlers released = handlers(cluster, "paused");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("paused", Codec.UTF8);
      Instant due = Instant.now().minusSeconds(1);
      timers.set("k", Schedule.at(due), "k");
      Registration postponing =
          timers.onDue(
              1,
              run -> {
                boolean isAdditional = run.scheduledAt().isAfter(due.plusMillis(1));
                postponed.add(run.scheduledAt().toString());
                throw new PostponeException(isAdditional ? MOMENT : HOUR);
              });
      Eventually.holds(() -> postponed.size() == 1);
      timers.pause("k");
      timers.runNow("k");
      Eventually.holds(() -> postponed.size() == 2);
      postponing.close();

      timers.resume("k");
      released.handle(handled::add);
      awaitCounts(client, "paused", new TimerCounts(0, 0, 0, 0, 0));
      assertThat(handled).containsExactly("k", "k");
    }
  }
}
