package io.cornerstone.recipes.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A release uses the name of timers for its own recipes. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedTimersIT {
  @Test
  void neitherDisturbsTheOther(TestCluster cluster, Client client) throws Exception {
    Class<? extends Peer> type =
        RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
            .loadClass(RecipesPeer.class.getName())
            .asSubclass(Peer.class);
    List<String> runs = new CopyOnWriteArrayList<>();
    try (Peer released = type.getConstructor(List.class).newInstance(cluster.endpoints());
        Coordinator current = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = current.timers("shared", Codec.UTF8);
      timers.set("now", Schedule.at(Instant.EPOCH), "timer");
      timers.set("later", Schedule.at(Instant.now().plus(Duration.ofDays(1))), "timer");
      assertThat(released.counts("shared")).containsOnly(0L);
      assertThat(released.instances("shared")).isEmpty();

      released.put("shared", "item", 0, Duration.ZERO);
      timers.onDue(2, timer -> runs.add(timer.payload()));
      Eventually.holds(() -> !runs.isEmpty());

      assertThat(released.tryAcquire(Peer.Kind.MUTEX, "shared")).isPresent();
      assertThat(released.take("shared").get(1, TimeUnit.MINUTES).payload()).isEqualTo("item");
      assertThat(runs).containsExactly("timer");
      assertThat(timers.get("later")).isPresent();
    }
  }
}
