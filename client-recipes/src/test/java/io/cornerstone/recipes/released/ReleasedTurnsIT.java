package io.cornerstone.recipes.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consumers that take turns share a line with those of a release, and no work is lost. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedTurnsIT {
  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final List<String> begun = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

  private static Peer.Handlers released(TestCluster cluster, String name) throws Exception {
    return RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
        .loadClass(HandlersPeer.class.getName())
        .asSubclass(Peer.Handlers.class)
        .getConstructor(List.class, String.class)
        .newInstance(cluster.endpoints(), name);
  }

  /** The first attempt at each payload fails, and the second ones overlap. */
  private void handle(String payload) {
    if (failed.add(payload)) {
      throw new IllegalStateException("the first attempt fails");
    }
    begun.add(payload);
    mayEnd.join();
  }

  /** With sixteen consumers, the first version has the whole front. */
  @ParameterizedTest
  @CsvSource({"true, 1", "false, 1", "true, 16", "false, 16"})
  void eachItemAndTimerSucceedsOnce(
      boolean isReleaseFirst, int consumers, TestCluster cluster, Client client) throws Exception {
    String name = "turns-" + isReleaseFirst + "-" + consumers;
    List<QueueKeys> queues = List.of(new QueueKeys(name), new TimerKeys(name).queue());
    try (Peer.Handlers released = released(cluster, name);
        Peer.Handlers current = new HandlersPeer(cluster.endpoints(), name)) {
      Peer.Handlers front = isReleaseFirst ? released : current;
      Peer.Handlers back = isReleaseFirst ? current : released;
      for (int i = 1; i <= consumers + 2; i++) {
        (i <= consumers ? front : back).handle(this::handle);
        for (QueueKeys queue : queues) {
          awaitKeys(client, KeyRange.prefix(queue.takersInLine()), i);
        }
      }

      try {
        for (int i = 0; i < 20; i++) {
          (i % 2 == 0 ? front : back).add(i);
          int payloads = 2 * (i + 1);
          Eventually.holds(() -> begun.size() >= payloads);
        }
      } finally {
        mayEnd.complete(null);
      }
      queues.forEach(queue -> awaitKeys(client, queue.allReady(), 0));

      front.close();
      for (int i = 20; i < 30; i++) {
        back.add(i);
      }
      Eventually.holds(() -> begun.size() >= 60);
      queues.forEach(queue -> awaitKeys(client, queue.allReady(), 0));
      assertThat(begun).hasSize(60).doesNotHaveDuplicates();
    }
  }

  private static void awaitKeys(Client client, KeyRange range, int count) {
    Eventually.holds(() -> client.kv().get(range).join().count() == count);
  }
}
