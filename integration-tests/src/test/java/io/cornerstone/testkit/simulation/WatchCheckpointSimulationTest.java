package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.ResyncOptions;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The units in which a watcher delivers, and its next revision after a close. */
class WatchCheckpointSimulationTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConsumerThatClosesGetsOneWholeRevision(boolean resyncs) {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          for (int i = 0; i < 3; i++) {
            world.await(client.txn().then(Op.put("a" + i, ""), Op.put("b" + i, "")).commit());
          }
          Watch watch = resyncs ? client.watch().resyncAfterCompaction() : client.watch();
          long next = 1;
          for (int i = 0; i < 3; i++) {
            next = assertFirstUnit(world, watch.from(next), "a" + i, "b" + i);
          }
        });
  }

  @Test
  void aResyncIsOneUnitAndOmitsKnownKeysOutsideItsRange() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          world.await(client.kv().put("in/a", ""));
          long revision = world.await(client.kv().put("in/b", "")).revision();
          world.await(client.kv().compact(revision));
          ResyncOptions known =
              ResyncOptions.DEFAULT.withKnownKeys(List.of(Bytes.of("in/gone"), Bytes.of("out")));
          Watch watch = client.watch().resyncAfterCompaction(known).prefix("in/").from(1);
          assertThat(assertFirstUnit(world, watch, "in/a", "in/b", "in/gone"))
              .isEqualTo(revision + 1);
        });
  }

  @Test
  void aClusterThatIsDownAtTheStartIsReportedAsALostConnection() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedMember member = cluster.awaitLeader();
          member.kill();
          List<Boolean> reported = new ArrayList<>();
          Watch watch = cluster.newClient().watch();
          watch.listen(
              new WatchListener() {
                @Override
                public void onEvents(WatchBatch batch) {}

                @Override
                public void onConnectionChange(boolean isConnected) {
                  reported.add(isConnected);
                }

                @Override
                public void onClosed(WatchEnd end) {}
              });
          Watcher early = watch.listen(event -> {});
          early.close();
          world.await(early.ended());
          assertThat(early.created()).isCompletedExceptionally().isNotCancelled();
          world.await("the loss", () -> !reported.isEmpty());
          member.restart();
          world.await("the connection", () -> reported.size() > 1);
          assertThat(reported).containsExactly(false, true);
        });
  }

  /**
   * Closes a watcher in its first call, and returns its next revision, which must stay the same.
   */
  private static long assertFirstUnit(World world, Watch watch, String... keys) {
    List<String> seen = new ArrayList<>();
    List<Long> checkpoints = new ArrayList<>();
    CompletableFuture<Watcher> self = new CompletableFuture<>();
    self.complete(
        watch.listen(event -> {
          seen.add(event.key().utf8());
          self.join().close();
          checkpoints.add(self.join().nextRevision());
        }));
    world.await(self.join().ended());
    assertThat(seen).containsExactly(keys);
    assertThat(checkpoints).containsOnly(self.join().nextRevision());
    return self.join().nextRevision();
  }
}
