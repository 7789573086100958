package io.cornerstone.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EphemeralKeySimulationTest {
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final Duration MOMENT = Duration.ofSeconds(1);
  private static final String LIMIT_OF_GRPC = "grpc: received message larger than max (90 vs. 50)";

  @Test
  void comesBackWithItsLastValueAfterALostSessionAndADeletion() {
    Simulation.run(
        2,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client other = cluster.newClient();
          SimulatedProcess anna = world.process("anna");
          EphemeralKey key = start(anna.connect(cluster), "first");
          world.await(key.created());

          world.isolate(anna);
          var update = key.update(Bytes.of("second"));
          world.advance(TTL.multipliedBy(2));
          assertThat(read(world, other)).isEmpty();
          world.heal();
          world.await(update);
          assertThat(read(world, other)).hasValue("second");

          world.await(other.kv().delete("k"));
          world.advance(MOMENT);
          assertThat(read(world, other)).hasValue("second");
          world.await(key.closeAsync());
          assertThat(read(world, other)).isEmpty();
        });
  }

  @Test
  void waitsForAnotherOwnerAndNeverTouchesItsKey() {
    Simulation.run(
        2,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          Client client = cluster.newClient();
          EphemeralKey first = start(client, "first");
          world.await(first.created());
          EphemeralKey second = start(client, "second");
          EphemeralKey third = start(client, "third");
          world.advance(MOMENT);
          world.await(third.closeAsync());
          assertThat(second.created()).isNotDone();
          assertThat(read(world, client)).hasValue("first");

          world.await(first.closeAsync());
          world.await(second.created());
          assertThat(read(world, client)).hasValue("second");
        });
  }

  @Test
  void aDelayedCreationDoesNotOutlastTheClose() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          TappedClient tapped = new TappedClient(client);
          var unknown = new IndeterminateException(StatusCode.UNAVAILABLE, null, "no response");
          var delayed = tapped.delayNext("commit", unknown);
          tapped.loseNextAnswer("commit", unknown);
          EphemeralKey key = start(tapped.client(), "v");
          world.await(key.created());
          world.await(key.closeAsync());

          delayed.complete(null);
          world.advance(TTL.multipliedBy(2));
          assertThat(read(world, client)).isEmpty();
        });
  }

  @Test
  void callsFailOnceTheClientIsClosed() {
    Simulation.run(
        2,
        world -> {
          Client client = world.cluster(1).newClient();
          EphemeralKey key = start(client, "v");
          world.await(key.created());
          client.close();

          var update = key.update(Bytes.of("late"));
          var creation = start(client, "late").created();
          world.await("both failures", () -> update.isDone() && creation.isDone());
          assertThatThrownBy(update::join).hasCauseInstanceOf(SessionExpiredException.class);
          assertThatThrownBy(creation::join).hasCauseInstanceOf(SessionExpiredException.class);
          world.await(key.closeAsync());
        });
  }

  @ParameterizedTest
  @CsvSource({"REQUEST_TOO_LARGE, ready", "PERMISSION_DENIED, draining", "NO_SPACE, draining"})
  void goesBackToItsStoredValueOnlyIfTheNewOneIsTooLarge(EtcdError refusal, String expected) {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          TappedClient tapped = new TappedClient(client);
          EphemeralKey key = start(tapped.client(), "starting");
          world.await(key.update(Bytes.of("ready")));
          tapped.failNext("commit", new EtcdException(refusal.wireCode(), refusal, "refused"));
          var update = key.update(Bytes.of("draining"));
          world.advance(MOMENT);
          assertThat(update).isCompletedExceptionally();

          world.await(client.kv().delete("k"));
          world.advance(MOMENT);
          assertThat(read(world, client)).hasValue(expected);
        });
  }

  @Test
  void goesBackToItsStoredValueIfAWrapperRefusesInTheWordsOfGrpc() {
    assertGoesBackAfter(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, LIMIT_OF_GRPC));
  }

  /** Behind a proxy with a namespace, both attempts end like this. */
  @Test
  void goesBackToItsStoredValueIfTheClientCannotTellWhichMessageWasTooLarge() {
    var unknown = new IndeterminateException(StatusCode.RESOURCE_EXHAUSTED, null, LIMIT_OF_GRPC);
    assertGoesBackAfter(unknown, unknown);
  }

  private static void assertGoesBackAfter(EtcdException... failures) {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          TappedClient tapped = new TappedClient(client);
          EphemeralKey key = start(tapped.client(), "starting");
          world.await(key.update(Bytes.of("ready")));
          for (EtcdException failure : failures) {
            tapped.failNext("commit", failure);
          }
          var update = key.update(Bytes.of("large"));
          world.advance(MOMENT);
          assertThatThrownBy(update::join).hasCause(failures[0]);

          world.await(client.kv().delete("k"));
          world.advance(MOMENT);
          assertThat(read(world, client)).hasValue("ready");
        });
  }

  @Test
  void anUpdateAfterOneThatIsTooLargeCounts() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          EphemeralKey key = start(client, "first");
          world.await(key.created());
          var refused = key.update(Bytes.of(new byte[1_700_000]));
          world.await(key.update(Bytes.of("later")));
          assertThat(refused).isCompletedExceptionally();
          assertThat(read(world, client)).hasValue("later");
        });
  }

  @Test
  void aRepeatedUpdateThatIsTooLargeDelaysNoOther() {
    Simulation.run(
        1,
        world -> {
          EphemeralKey key = start(world.cluster(1).newClient(), "first");
          world.await(key.created());
          Bytes large = Bytes.of(new byte[1_700_000]);
          var refused = key.update(large);
          key.update(large);
          world.await("the refusal", refused::isCompletedExceptionally);
          var later = key.update(Bytes.of("later"));
          world.advance(MOMENT);
          assertThat(later).isCompleted();
        });
  }

  @Test
  void anUpdateWithoutASessionFailsIfItIsTooLarge() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          EphemeralKey key = start(client, "first");
          var refused = key.update(Bytes.of(new byte[1_700_000]));
          world.advance(MOMENT);
          assertThat(refused).isCompletedExceptionally();
          assertThat(read(world, client)).hasValue("first");
        });
  }

  private static EphemeralKey start(Client client, String value) {
    return EphemeralKey.start(SessionKeeper.start(client, TTL), "k", Bytes.of(value));
  }

  private static Optional<String> read(World world, Client client) {
    return world.await(client.kv().get("k")).first().map(kv -> kv.value().utf8());
  }
}
