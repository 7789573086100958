package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Contenders whose queue changes between two of their requests, in the simulation. */
@SuppressWarnings("NullAway.Init") // Each run of the simulation sets the fields.
class ContenderRaceTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);

  private World world;
  private Client client;
  private TappedClient tapped;
  private Session own;
  private Session other;

  private void simulate(Runnable scenario) {
    Simulation.run(
        2,
        created -> {
          world = created;
          SimulatedCluster cluster = world.cluster(1);
          cluster.awaitReady();
          client = cluster.newClient();
          other = world.await(Session.open(client));
          tapped = new TappedClient(cluster.newClient());
          own = world.await(Session.open(tapped.client()));
          scenario.run();
        });
  }

  private List<KeyValue> keys(String name) {
    world.advance(MOMENT);
    return world.await(client.kv().get(KeyRange.prefix(name + "/"))).kvs();
  }

  private long revision() {
    return world.await(client.kv().get("any")).revision();
  }

  @Test
  void aTryThatLosesTheLastPermitWritesNothing() {
    simulate(() -> {
      Semaphore theirs = new Semaphore(other, "s", 2);
      world.await(theirs.acquire());
      CompletableFuture<Void> sawRoom = tapped.holdNextAnswer("commit");
      CompletableFuture<Optional<Hold>> attempt = new Semaphore(own, "s", 2).tryAcquire();
      world.advance(MOMENT);
      Hold last = world.await(theirs.acquire());

      sawRoom.complete(null);

      assertThat(world.await(attempt)).isEmpty();
      assertThat(revision()).isEqualTo(last.fencingToken());
    });
  }

  @Test
  void aTryThatIsOvertakenAgainAndAgainEntersTheQueue() {
    simulate(() -> {
      assertThat(overtakenTry("room", 6)).isPresent();
      assertThat(keys("room")).hasSize(6);

      long before = revision();
      assertThat(overtakenTry("full", 5)).isEmpty();
      assertThat(keys("full")).extracting(KeyValue::lease).containsOnly(other.leaseId());
      assertThat(revision()).as("five holds, an entry and its removal").isEqualTo(before + 7);
    });
  }

  /** Another process takes a permit before each of the first five requests of a try. */
  private Optional<Hold> overtakenTry(String name, int permits) {
    var gates = Stream.generate(() -> tapped.holdNext("commit")).limit(5).toList();
    CompletableFuture<Optional<Hold>> attempt = new Semaphore(own, name, permits).tryAcquire();
    for (CompletableFuture<Void> gate : gates) {
      world.await(new Semaphore(other, name, permits).acquire());
      gate.complete(null);
      world.advance(Duration.ofMillis(200));
    }
    return world.await(attempt);
  }

  @Test
  void aJointRequestQueuesAgainWhenTheKeyThatItWaitsWithIsLost() {
    simulate(() -> losesKeyOf("busy"));
  }

  @Test
  void aJointRequestQueuesAgainWhenAKeyAtTheFrontIsLost() {
    simulate(() -> losesKeyOf("free"));
  }

  private void losesKeyOf(String name) {
    Hold holder = world.await(new Mutex(other, "busy").acquire());
    CompletableFuture<Hold> joint = new MultiLock(own, List.of("busy", "free")).acquire();
    KeyValue lost =
        keys(name).stream().filter(kv -> kv.lease().equals(own.leaseId())).findAny().orElseThrow();
    long deletedAt = world.await(client.kv().delete(lost.key())).revision();

    holder.release();

    long token = world.await(joint).fencingToken();
    assertThat(token).isGreaterThan(deletedAt);
    assertThat(keys("busy")).extracting(KeyValue::createRevision).containsExactly(token);
    assertThat(keys("free")).extracting(KeyValue::createRevision).containsExactly(token);
  }
}
