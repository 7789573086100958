package io.cornerstone.recipes.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.coordinator.internal.timers.TimerStore;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A release with timers shares them with the present code. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
@DisabledIfSystemProperty(named = "cornerstone.released", matches = ".*0\\.[123]\\.0/?")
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

  @Test
  void theReleaseRunsAPeriodWithAStartOrLeavesItToOthers(TestCluster cluster, Client client)
      throws Exception {
    try (Peer.Timers released = released(cluster, "start");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("start", Codec.UTF8);
      timers.set("period", Schedule.every(Duration.ofDays(30), Instant.now()), "");
      timers.set("quartz", Schedule.quartz("0/0 0 9 ? SEPT MONDAY 2199", ZoneOffset.UTC), "");
      assertThat(released.schedule("quartz")).isEqualTo("quartz 0 0 9 ? SEP MON 2199 (Z)");
      released.onDue(key -> runs.add("released " + key));
      TimerStore store = new TimerStore(client, new TimerKeys("start"));
      if (!System.getProperty("cornerstone.released").matches(".*0\\.4\\.0/?")) {
        Instant later = Instant.now().plus(Duration.ofDays(29));
        Eventually.holds(
            () ->
                store
                    .get("period")
                    .join()
                    .orElseThrow()
                    .state()
                    .due()
                    .orElseThrow()
                    .isAfter(later));
        assertThat(runs).containsExactly("released period");
        return;
      }
      // 0.4.0 cannot read this schedule.
      Eventually.holds(
          () -> store.get("period").join().orElseThrow().state().retryAt().isPresent());
      released.close();
      timers.onDue(1, timer -> runs.add("current " + timer.key() + " #" + timer.attempt()));
      Eventually.holds(() -> !runs.isEmpty());
      assertThat(runs).containsExactly("current period #1");
    }
  }
}
