package io.cornerstone.recipes.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The watcher starts now, and a read covers the time before it. */
class KeyWatchTest {
  private static final Bytes KEY = Bytes.of("key");

  @Test
  void needsNoReadIfNothingHasHappenedSince() {
    simulate(run -> {
      run.watch();
      assertThat(run.tapped.calls).isEmpty();

      run.world.await(run.client.kv().delete(KEY));
      assertThat(run.reports()).containsExactly("deleted");
    });
  }

  @Test
  void readsOnceAndWaitsOnIfOnlyOtherKeysHaveChanged() {
    simulate(run -> {
      run.world.await(run.client.kv().put("other", ""));
      run.watch();
      assertThat(run.reports()).isEmpty();
      assertThat(run.tapped.calls).containsExactly("get");

      run.world.await(run.client.kv().put("key", "second"));
      run.world.await(run.client.kv().put("key", "third"));
      assertThat(run.reports()).containsExactly("changed");
    });
  }

  @Test
  void findsAnEarlierDeletionByItsReadAndNotByAnEventFromThePast() {
    simulate(run -> {
      run.world.await(run.client.kv().delete(KEY));
      var gate = run.tapped.holdNext("get");
      run.watch();
      assertThat(run.reports()).isEmpty();

      gate.complete(null);
      assertThat(run.reports()).containsExactly("changed");
    });
  }

  @Test
  void findsAnEarlierWrite() {
    simulate(run -> {
      run.world.await(run.client.kv().put("key", "second"));
      run.watch();
      assertThat(run.reports()).containsExactly("changed");
    });
  }

  private static void simulate(Consumer<Run> scenario) {
    Simulation.run(1, world -> scenario.accept(new Run(world)));
  }

  private static final class Run implements KeyWatch.Listener {
    final World world;
    final Client client;
    final TappedClient tapped;
    private final long createdAt;
    private final List<String> reports = new ArrayList<>();

    Run(World world) {
      this.world = world;
      SimulatedCluster cluster = world.cluster(1);
      cluster.awaitReady();
      client = cluster.newClient();
      tapped = new TappedClient(client);
      createdAt = world.await(client.kv().put("key", "first")).revision();
    }

    void watch() {
      new KeyWatch(tapped.client(), this).start(KEY, createdAt + 1);
      world.advance(Duration.ofSeconds(1));
    }

    List<String> reports() {
      world.advance(Duration.ofSeconds(1));
      return reports;
    }

    @Override
    public void onChange(boolean isDeleted) {
      reports.add(isDeleted ? "deleted" : "changed");
    }

    @Override
    public void onRefused(EtcdException reason) {
      reports.add("refused");
    }
  }
}
