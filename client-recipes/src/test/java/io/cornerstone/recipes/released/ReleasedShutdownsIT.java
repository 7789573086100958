package io.cornerstone.recipes.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A release continues what today's code stores at a shutdown, and for an additional run. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedShutdownsIT {
  private final List<String> runs = new CopyOnWriteArrayList<>();

  private static <T> Class<? extends T> released(Class<? extends T> peer, Class<T> type)
      throws Exception {
    return RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
        .loadClass(peer.getName())
        .asSubclass(type);
  }

  @Test
  void theReleaseTakesOverWorkThatHasOutlastedAShutdown(TestCluster cluster, Client client)
      throws Exception {
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    Runnable hang =
        () -> {
          runs.add("current");
          mayEnd.join();
        };
    try (Peer consumer =
            released(RecipesPeer.class, Peer.class)
                .getConstructor(List.class)
                .newInstance(cluster.endpoints());
        Peer.Work leader =
            released(WorkPeer.class, Peer.Work.class)
                .getConstructor(List.class)
                .newInstance(cluster.endpoints())) {
      consumer.put("exports", "item", 0, Duration.ZERO);
      LeaseId session;
      CompletableFuture<Peer.Item> next;
      try (Coordinator current =
          Coordinator.of(
              client, CoordinatorOptions.DEFAULT.withCloseTimeout(Duration.ofSeconds(1)))) {
        session = current.sessions().session().join().leaseId();
        current.queue("exports", Codec.UTF8).onItem(1, item -> hang.run());
        current.runEvery("daily", Duration.ofDays(1), hold -> hang.run());
        Eventually.holds(() -> runs.size() == 2);
        next = consumer.take("exports");
        leader.runDaily("daily", () -> runs.add("released"));
      }
      KeyRange ready = KeyRange.prefix("exports/ready/");
      Eventually.holds(
          () -> client.kv().get(ready).join().kvs().getFirst().value().equals(Bytes.of("0")));
      Eventually.holds(() -> client.kv().get("daily/due").join().kvs().isEmpty());
      assertThat(next).isNotDone();

      client.leases().revoke(session).join();

      assertThat(RecipesPeer.get(next).deliveries()).isEqualTo(1);
      Eventually.holds(() -> runs.contains("released"));
    } finally {
      mayEnd.complete(null);
    }
  }

  /** The release has its own {@link JobClock}, so only the clock of today's code is ahead. */
  @Test
  void theReleaseDelaysARunFromAClockThatIsAheadUntilItsTime(TestCluster cluster, Client client)
      throws Exception {
    try (Peer.Timers released =
            released(TimersPeer.class, Peer.Timers.class)
                .getConstructor(List.class, String.class)
                .newInstance(cluster.endpoints(), "ahead");
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("ahead", Codec.UTF8);
      timers.set("k", Schedule.every(Duration.ofDays(36_500)), "");
      JobClock.setAhead(cluster.endpoints(), Duration.ofHours(1));
      timers.runNow("k");
      long due = timers.get("k").orElseThrow().nextRun().orElseThrow().toEpochMilli();
      Bytes delayed = new TimerKeys("ahead").queue().later(due, TimerKeys.itemId("k", due));

      released.onDue(runs::add);

      Eventually.holds(() -> !client.kv().get(delayed).join().kvs().isEmpty());
      assertThat(runs).isEmpty();
    } finally {
      JobClock.setAhead(cluster.endpoints(), Duration.ZERO);
    }
  }
}
