package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheEntry;
import io.cornerstone.client.cache.CacheOptions;
import io.cornerstone.client.cache.Freshness;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEndedException;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Restores and lost data in the simulation, and the absence of false alarms. */
class RestoreSimulationTest {
  private static final Duration TTL = Duration.ofSeconds(30);

  @Test
  void everythingRecoversFromARestore() {
    Simulation.run(1, world -> RestoreScenario.run(new Simulated(world), Disaster.RESTORE));
  }

  @Test
  void everythingRecoversFromARestoreWithARaisedRevision() {
    Simulation.run(1, world -> RestoreScenario.run(new Simulated(world), Disaster.RAISED_RESTORE));
  }

  @Test
  void everythingRecoversFromAWipe() {
    Simulation.run(1, world -> RestoreScenario.run(new Simulated(world), Disaster.WIPE));
  }

  /** Members lag, fail and return with snapshots, while clients see revisions from all of them. */
  @Test
  void otherFaultsAreNoChangeOfTheHistory() {
    Simulation.run(
        2,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          SimulatedProcess process = world.process("app");
          Client client = process.connect(cluster);
          Watcher watcher = client.watch().prefix("k").from(1).listen(event -> {});
          Session session = world.await(Session.open(client, Duration.ofMinutes(3)));
          GetOptions cheap = GetOptions.DEFAULT.withSerializable();
          Runnable load =
              () -> {
                var _ = client.kv().put("k", "v");
                var _ = client.kv().get("k");
                var _ = client.kv().get(Codec.UTF8.encode("k"), cheap);
              };
          var _ = process.executor().scheduleAtFixedRate(load, 0, 100, TimeUnit.MILLISECONDS);
          world.randomFaults();
          world.advance(Duration.ofSeconds(60));
          assertThat(watcher.ended()).isNotDone();
          assertThat(session.ended()).isNotDone();
        });
  }

  @Test
  void aLaggingMemberIsNoChangeOfTheHistory() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          cluster.awaitReady();
          SimulatedMember lagging = cluster.awaitFollower();
          List<SimulatedMember> others = new ArrayList<>(cluster.members());
          others.remove(lagging);
          SimulatedProcess process = world.process("app");
          world.cut(process, lagging);
          Client client = process.connect(cluster);
          Session session = world.await(Session.open(client, Duration.ofMinutes(3)));
          world.restore(process, lagging);
          world.advance(TTL);
          others.forEach(other -> world.cut(other, lagging));
          long revision = world.await(client.kv().put("k", "v")).revision();

          others.forEach(SimulatedMember::kill);
          Watcher watcher = client.watch().key("k").listen(event -> {});
          GetOptions cheap = GetOptions.DEFAULT.withSerializable();
          assertThat(world.await(client.kv().get(Codec.UTF8.encode("k"), cheap)).revision())
              .isLessThan(revision);
          world.advance(Duration.ofMillis(100));
          world.heal();
          world.advance(TTL);

          assertThat(watcher.ended()).isNotDone();
          assertThat(session.ended()).isNotDone();
        });
  }

  @Test
  void whatAnIdleClientStartsAfterARestoreIsNotLost() {
    for (Disaster disaster : Disaster.values()) {
      Simulation.run(
          1,
          world -> {
            SimulatedCluster cluster = world.cluster(1);
            Client watching = cluster.newClient();
            Client locking = cluster.newClient();
            Runnable strike = prepare(cluster, disaster);
            write(world, watching, 5);
            write(world, locking, 5);
            strike.run();
            cluster.awaitReady();

            List<String> keys = new ArrayList<>();
            Watcher watcher = watching.watch().listen(event -> keys.add(event.key().utf8()));
            Session session = world.await(Session.open(locking, TTL));
            world.await(watcher.created());
            world.advance(TTL);
            world.breakConnections(cluster.members().get(0));
            world.advance(TTL);
            write(world, locking, 1);

            world.await("an event", () -> keys.equals(List.of("k")));
            assertThat(session.isAlive()).isTrue();
          });
    }
  }

  @Test
  void aWatcherDoesNotStartFromALostRevision() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          long lost = write(world, client, 10);
          cluster.wipeAll();
          cluster.awaitReady();
          world.await(client.kv().get("k"));
          long current = write(world, cluster.newClient(), 3);

          Watcher valid = client.watch().from(current + 1).listen(event -> {});
          Watcher outdated = client.watch().from(lost + 1).listen(event -> {});

          assertThat(isHistoryChange(world.await(outdated.ended()))).isTrue();
          world.advance(TTL);
          assertThat(valid.ended()).isNotDone();
        });
  }

  @Test
  void aSlowSubscriberDoesNotContinueInAnotherHistory() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          SlowSubscriber subscriber = new SlowSubscriber();
          client.watch().from(1).publish(1).subscribe(subscriber);
          write(world, client, 10);
          cluster.wipeAll();
          cluster.awaitReady();
          world.await(client.kv().get("k"));
          write(world, client, 20);

          subscriber.subscription.join().request(Long.MAX_VALUE);

          assertThat(isHistoryChange(world.await(subscriber.end))).isTrue();
        });
  }

  @Test
  void copiesNoticeAnotherValueWithTheSameRevision() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedProcess process = world.process("app");
          Client app = process.connect(cluster);
          world.await(app.kv().put("svc/a", "old"));
          write(world, app, 5);
          Cache<String> cache = world.await(Cache.open(app, "svc/", Codec.UTF8).ready());
          LiveConfig<String> config =
              world.await(LiveConfig.open(app, "svc/a", Codec.UTF8).ready());
          ServiceView<String> view =
              world.await(new Service<>(app, "svc", Codec.UTF8).discover().ready());

          process.pause(TTL);
          cluster.wipeAll();
          cluster.awaitReady();
          world.await(cluster.newClient().kv().put("svc/a", "new"));

          world.await("the configuration", () -> config.get().equals("new"));
          world.await("the view", () -> view.instances().equals(List.of("new")));
          world.await(
              "the cache",
              () -> cache.get("svc/a").map(CacheEntry::value).orElse("").equals("new"));
        });
  }

  /** The connection of the watcher is half-open, so only the read reaches the restored cluster. */
  @Test
  void aLinearizableReadOfACacheNeverReturnsALostValue() {
    for (Disaster disaster : List.of(Disaster.RESTORE, Disaster.RAISED_RESTORE)) {
      Simulation.run(
          1,
          world -> {
            SimulatedCluster cluster = world.cluster(3);
            SimulatedProcess process = world.process("app");
            Client app = process.connect(cluster, ClientConfig.DEFAULT.withCallTimeout(TTL));
            world.await(app.kv().put("k", "saved"));
            Runnable strike = prepare(cluster, disaster);
            write(world, app, 3);
            CacheOptions patient = CacheOptions.DEFAULT.withReadTimeout(Duration.ofMinutes(2));
            Cache<String> cache =
                world.await(Cache.open(app, KeyRange.all(), Codec.UTF8, patient).ready());
            world.advance(Duration.ofSeconds(1));
            String watched = world.await(app.diagnose()).watches().endpoint().orElseThrow();
            world.cut(cluster.members().get(cluster.endpoints().indexOf(watched)), process);
            strike.run();
            cluster.awaitReady();
            for (int i = 0; i < 3; i++) { // The next call avoids the member that does not answer.
              var _ = app.maintenance().withTimeout(Duration.ofSeconds(1)).alarms();
            }
            world.advance(Duration.ofSeconds(2));

            assertThat(world.await(cache.get("k", Freshness.linearizable())).map(CacheEntry::value))
                .contains("saved");
          });
    }
  }

  /** The key of the producer is older than it should be, which no lost response explains. */
  @Test
  void aPutIsNotAcknowledgedBecauseOfARestoredKey() {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world); // The reset of the connection must come before the put.
          SimulatedCluster cluster = world.cluster(1);
          SessionKeeper sessions = SessionKeeper.start(cluster.newClient(), Duration.ofHours(1));
          WorkQueue<String> jobs = new WorkQueue<>(sessions, "jobs", Codec.UTF8);
          world.await(jobs.put("saved"));
          SimulatedBackup backup = cluster.backup();
          world.await(jobs.put("lost"));
          cluster.restore(backup, Disaster.INCREASE);
          cluster.awaitReady();
          world.advance(Duration.ofMillis(2)); // The client notices that its connection is gone.

          world.await(jobs.put("new"));

          assertThat(world.await(jobs.counts()).waiting()).isEqualTo(2);
        });
  }

  private static boolean isHistoryChange(WatchEnd end) {
    return end instanceof WatchEnd.Refused refused && refused.isHistoryChange();
  }

  /** Returns the revision of the last write. */
  private static long write(World world, Client client, int count) {
    long revision = 0;
    for (int i = 0; i < count; i++) {
      revision = world.await(client.kv().put("k", "v")).revision();
    }
    return revision;
  }

  private static Runnable prepare(SimulatedCluster cluster, Disaster disaster) {
    SimulatedBackup backup = cluster.backup();
    return disaster == Disaster.WIPE
        ? cluster::wipeAll
        : () -> cluster.restore(backup, disaster.revisionIncrease());
  }

  private record Simulated(World world, SimulatedCluster cluster) implements Stage {
    Simulated(World world) {
      this(world, world.cluster(3));
    }

    @Override
    public Client newClient() {
      return cluster.newClient();
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
      world.await(what, condition);
    }

    @Override
    public Runnable prepare(Disaster disaster) {
      return RestoreSimulationTest.prepare(cluster, disaster);
    }

    @Override
    public void outlive(List<LeaseId> leases) {
      Client client = newClient();
      while (world.await(client.leases().list()).leases().stream().anyMatch(leases::contains)) {
        assertThat(world.elapsed())
            .as("the time until restored leases expire")
            .isLessThan(Duration.ofMinutes(10));
        world.advance(TTL);
      }
    }
  }

  private static final class SlowSubscriber implements Flow.Subscriber<WatchBatch> {
    final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    final CompletableFuture<WatchEnd> end = new CompletableFuture<>();

    @Override
    public void onSubscribe(Flow.Subscription given) {
      subscription.complete(given);
    }

    @Override
    public void onNext(WatchBatch batch) {}

    @Override
    public void onError(Throwable failure) {
      end.complete(((WatchEndedException) failure).end());
    }

    @Override
    public void onComplete() {
      end.complete(new WatchEnd.Closed());
    }
  }
}
