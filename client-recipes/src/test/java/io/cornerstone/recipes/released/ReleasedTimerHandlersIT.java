package io.cornerstone.recipes.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release shares its timers with the present code. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedTimerHandlersIT {
  private final List<String> runs = new CopyOnWriteArrayList<>();

  private static Peer.Timers released(TestCluster cluster, String name) throws Exception {
    return RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
        .loadClass(TimersPeer.class.getName())
        .asSubclass(Peer.Timers.class)
        .getConstructor(List.class, String.class)
        .newInstance(cluster.endpoints(), name);
  }

  @Test
  void aTimerThatTheReleaseSetsIntoThePastRuns(TestCluster cluster, Client client)
      throws Exception {
    try (Peer.Timers released = released(cluster, "past");
        Coordinator current = Coordinator.of(client)) {
      current.timers("past", Codec.UTF8).onDue(2, timer -> runs.add(timer.key()));
      for (int i = 0; i < 40; i++) {
        released.set("now" + i, Instant.now());
      }
      Eventually.holds(() -> runs.size() == 40);
      released.set("past", Instant.EPOCH);
      Eventually.holds(() -> runs.contains("past"));
    }
  }

  /** Each handler is a consumer of its own, and only the first sixteen of ours watch the timers. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLongLineOfBothReleasesRunsAllTimers(
      boolean isReleaseFirst, TestCluster cluster, Client client) throws Exception {
    String name = "line-" + isReleaseFirst;
    KeyRange line = KeyRange.prefix(new TimerKeys(name).queue().takersInLine());
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    try (Peer.Timers released = released(cluster, name);
        Peer.Timers current = new TimersPeer(cluster.endpoints(), name)) {
      Peer.Timers front = isReleaseFirst ? released : current;
      Peer.Timers back = isReleaseFirst ? current : released;
      for (int i = 1; i <= 36; i++) {
        (i <= 16 ? front : back)
            .onDue(key -> {
              runs.add(key);
              mayEnd.join();
            });
        int consumers = i;
        Eventually.holds(() -> client.kv().get(line).join().count() == consumers);
      }

      try {
        for (int i = 0; i < 200; i++) {
          back.set("burst" + i, Instant.now());
        }
        Eventually.holds(() -> runs.size() == 2 * 36); // Each lane of each consumer works.
      } finally {
        mayEnd.complete(null);
      }
      Eventually.holds(() -> runs.size() == 200);

      front.close();
      for (int i = 0; i < 200; i++) {
        back.set("later" + i, Instant.now().plusMillis(100));
      }
      Eventually.holds(() -> Set.copyOf(runs).size() == 400);
    }
  }

  @Test
  void theReleaseRunsAPeriodWithAStart(TestCluster cluster, Client client) throws Exception {
    try (Peer.Timers released = released(cluster, "start");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("start", Codec.UTF8);
      timers.set("period", Schedule.every(Duration.ofDays(30), Instant.now()), "");
      timers.set("quartz", Schedule.quartz("0/0 0 9 ? SEPT MONDAY 2199", ZoneOffset.UTC), "");
      assertThat(released.schedule("quartz")).isEqualTo("quartz 0 0 9 ? SEP MON 2199 (Z)");
      released.onDue(key -> runs.add("released " + key));
      TimerStore store = new TimerStore(client, new TimerKeys("start"));
      Instant later = Instant.now().plus(Duration.ofDays(29));
      Eventually.holds(() ->
          store.get("period").join().orElseThrow().state().due().orElseThrow().isAfter(later));
      assertThat(runs).containsExactly("released period");
    }
  }
}
