package io.cornerstone.recipes.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.timer.internal.TimerStore;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A release shares its timers with code that pauses them, runs them at once, and counts them. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedPausedTimersIT {
  private final List<String> runs = new CopyOnWriteArrayList<>();

  private static Peer.Timers released(TestCluster cluster, String name) throws Exception {
    return RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
        .loadClass(TimersPeer.class.getName())
        .asSubclass(Peer.Timers.class)
        .getConstructor(List.class, String.class)
        .newInstance(cluster.endpoints(), name);
  }

  private static void awaitCounts(Client client, String name, TimerCounts expected) {
    TimerStore store = new TimerStore(client, new TimerKeys(name));
    Eventually.holds(() -> store.counts().join().equals(expected));
  }

  @Test
  void theReleaseRunsAPausedTimerOnlyOnRequest(TestCluster cluster, Client client)
      throws Exception {
    try (Peer.Timers released = released(cluster, "paused");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("paused", Codec.UTF8);
      released.set("held", Instant.now());
      assertThat(timers.pause("held")).isTrue();
      released.set("other", Instant.now());
      released.onDue(key -> runs.add("released " + key));
      TimerCounts onlyPaused = new TimerCounts(0, 0, 0, 0, 1);
      awaitCounts(client, "paused", onlyPaused);
      assertThat(runs).containsExactly("released other");

      assertThat(timers.runNow("held")).isTrue();
      Eventually.holds(() -> runs.size() == 2);
      awaitCounts(client, "paused", onlyPaused);

      assertThat(timers.resume("held")).isTrue();
      awaitCounts(client, "paused", new TimerCounts(0, 0, 0, 0, 0));
      assertThat(runs).containsExactly("released other", "released held", "released held");
    }
  }

  @Test
  void theReleaseKeepsAPauseThatBeginsDuringItsRun(TestCluster cluster, Client client)
      throws Exception {
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    try (Peer.Timers released = released(cluster, "running");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("running", Codec.UTF8);
      timers.set("k", Schedule.every(Duration.ofDays(30), Instant.now()), "");
      released.onDue(key -> {
        runs.add("released");
        mayEnd.join();
      });
      try {
        Eventually.holds(() -> !runs.isEmpty());
        timers.pause("k");
      } finally {
        mayEnd.complete(null);
      }
      awaitCounts(client, "running", new TimerCounts(0, 0, 0, 0, 1));
      released.close();

      timers.resume("k");
      awaitCounts(client, "running", new TimerCounts(0, 0, 1, 0, 0));
      assertThat(runs).containsExactly("released");
      assertThat(timers.get("k").orElseThrow().nextRun().orElseThrow()).isAfter(Instant.now());
    }
  }

  @Test
  void theReleaseMakesAnAdditionalRunAndKeepsTheDeadLetterAndTheDueTime(
      TestCluster cluster, Client client) throws Exception {
    try (Peer.Timers released = released(cluster, "now");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("now", Codec.UTF8);
      timers.set("k", Schedule.every(Duration.ofDays(30), Instant.now()), "");
      Registration failing =
          timers.onDue(
              1,
              timer -> {
                throw new PermanentFailureException("planned");
              });
      TimerCounts idle = new TimerCounts(0, 0, 1, 1, 0);
      awaitCounts(client, "now", idle);
      failing.close();
      TimerStatus<String> before = timers.get("k").orElseThrow();

      released.onDue(runs::add);
      assertThat(timers.runNow("k")).isTrue();
      Eventually.holds(() -> !runs.isEmpty());
      awaitCounts(client, "now", idle);
      TimerStatus<String> after = timers.get("k").orElseThrow();
      assertThat(runs).containsExactly("k");
      assertThat(after.nextRun()).isEqualTo(before.nextRun());
      assertThat(after.deadLetter()).isPresent().isEqualTo(before.deadLetter());
    }
  }
}
