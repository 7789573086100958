package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of sessions and locks do not wait behind a bulk of puts or gets. */
class LockBesideBulkSimulationTest {
  @Test
  void triesOutlastTheCallTimeoutWhileTheClusterAnswers() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = world.process("shop").connect(cluster);
          Session session = world.await(Session.open(client));
          var tries =
              IntStream.range(0, 1_500)
                  .mapToObj(i -> new Mutex(session, "orders/" + i).tryAcquire())
                  .toList();
          Duration before = world.elapsed();
          while (!tries.stream().allMatch(CompletableFuture::isDone)) {
            cluster.members().getFirst().stallDisk(Duration.ofMillis(1_500));
            world.advance(Duration.ofMillis(1_501));
          }

          assertThat(tries).allMatch(one -> one.join().isPresent(), "has its lock");
          assertThat(world.elapsed().minus(before)).isGreaterThan(client.config().callTimeout());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLockIsTakenAndItsLossIsNoticedDuringTheBulk(boolean isWriting) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client other = cluster.newClient();
          Client client = world.process("importer").connect(cluster);
          CompletableFuture<?> last = client.kv().get("key");
          for (int i = 0; i < 200_000; i++) {
            last = isWriting ? client.kv().put("key", "") : client.kv().get("key");
          }

          Session session = world.await(Session.open(client));
          Hold hold = world.await(new Mutex(session, "lock").acquire());
          var key = world.await(other.kv().get(KeyRange.prefix("lock/"))).first().orElseThrow();
          // The holder must read its key to learn that it has lost its lease.
          world.await(other.kv().put(key.key(), key.value(), PutOptions.DEFAULT));
          world.await("the loss", () -> !hold.isHeld());

          assertThat(last).isNotDone();
          client.close();
        });
  }
}
