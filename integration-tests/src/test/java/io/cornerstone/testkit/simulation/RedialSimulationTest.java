package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.testkit.simulation.AnyAddressSimulationTest.Trouble;
import io.cornerstone.testkit.simulation.RoutedClient.Route;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The member behind one address stalls, and the client tries a new connection. */
class RedialSimulationTest {
  private static final Duration STEP = Duration.ofMillis(500);
  private static final Duration NO_NEW_CONNECTIONS = Duration.ofSeconds(40);

  @ParameterizedTest
  @CsvSource({"6,false", "6,true", "12,false"})
  void readsWorkAsSoonAsTheOldConnectionDoes(int stallSeconds, boolean refusesConnections) {
    Simulation.run(
        1,
        world -> {
          world.events().endRareDelays(); // One can take a whole step.
          RoutedClient routed = connected(world);
          stall(world, routed, stallSeconds, refusesConnections);
          Kv hasty = routed.client.kv().withTimeout(STEP);
          reads(world, hasty, 2 * stallSeconds);
          assertThat(routed.handshakes).as("it has dialled again").isGreaterThan(1);
          assertThat(reads(world, hasty, 40))
              .noneMatch(CompletableFuture::isCompletedExceptionally);
          world.advance(NO_NEW_CONNECTIONS); // A paused member notices no close.
          assertThat(world.clients().connections()).isOne();
        });
  }

  @Test
  void aLockAndAWriteThatWaitedForTheNewConnectionSurvive() {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = connected(world);
          Hold hold = world.await(Coordinator.of(routed.client).lock("a").async().acquire());
          stall(world, routed, 6, false);
          reads(world, routed.client.kv().withTimeout(STEP), 11);
          world.await(routed.client.kv().put("key", "once"));
          world.advance(Duration.ofSeconds(30));
          assertThat(hold.isHeld()).isTrue();
          assertThat(world.await(routed.client.kv().get("key")).first().orElseThrow().version())
              .isOne();
        });
  }

  /** The member fails the first probes at once, as a proxy does, and works a moment later. */
  @Test
  void aProbeThatFailsEarlyIsRepeated() {
    Simulation.run(
        1,
        world -> {
          world.cluster(5).awaitLeader();
          RoutedClient routed =
              new RoutedClient(
                  world,
                  Route.ROUND_ROBIN,
                  followers(world).get(0),
                  ClientConfig.DEFAULT.withConnectTimeout(Duration.ofSeconds(20)));
          world.await(routed.client.kv().get("any"));
          routed.nextConnections = Optional.of(followers(world).get(1));
          followers(world).get(1).pause(NO_NEW_CONNECTIONS);
          routed.rewriteEnd = status -> Status.UNAVAILABLE;
          reads(world, routed.client.kv(), 12);
          assertThat(routed.handshakes).as("it has dialled again").isGreaterThan(1);
          routed.rewriteEnd = status -> status;
          world.await(routed.client.kv().get("any"));
        });
  }

  /** With access control, the new member refuses the probe. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theWriteAfterAFailedReadGoesToTheNewMember(boolean hasAccessControl) {
    Simulation.run(
        1,
        world -> {
          world.events().endRareDelays(); // One can take a whole step.
          RoutedClient routed = connected(world);
          Client client =
              hasAccessControl ? administrator(world, routed.client).client : routed.client;
          followers(world).get(0).pause(NO_NEW_CONNECTIONS);
          world.await(failedRead(client));
          world.await(client.kv().withTimeout(STEP).put("key", "once"));
        });
  }

  /**
   * The client drops its token, and the refusal of a probe without one must not look like health.
   */
  @ParameterizedTest
  @EnumSource
  void aHolderWithALoginLeavesAMemberThatFails(Trouble trouble) {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = administrator(world, connected(world).client);
          routed.keepsStreams = trouble == Trouble.SILENT;
          Hold hold = world.await(Coordinator.of(routed.client).lock("a").async().acquire());
          trouble.begin(world, followers(world).get(0));
          world.advance(Duration.ofSeconds(30));
          assertThat(hold.isHeld()).isTrue();
          if (trouble == Trouble.HUNG) { // Only a write reveals a disk that hangs.
            world.await(routed.client.kv().put("other", "value").exceptionally(e -> null));
          }
          world.await(routed.client.kv().put("key", "value"));
        });
  }

  @Test
  void aServerThatRefusesConnectionsForAWhileIsFoundWhenItListens() {
    Simulation.run(
        1,
        world -> {
          world.events().endRareDelays(); // One can take a whole step.
          RoutedClient routed = connected(world);
          stall(world, routed, 40, true);
          world.await(failedRead(routed.client));
          CompletableFuture<?> write = routed.client.kv().put("key", "once");
          world.advance(Duration.ofMillis(2300)); // Between two of the channel's own attempts.
          routed.nextConnections = Optional.of(followers(world).get(2));
          world.advance(STEP);
          assertThat(write).isCompleted();
        });
  }

  @Test
  void aCallThatWaitsForARedialEndsAtItsDeadlineOrWithTheClient() {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = connected(world);
          stall(world, routed, 40, false);
          world.await(failedRead(routed.client));
          CompletableFuture<?> hasty = routed.client.kv().withTimeout(STEP).put("key", "never");
          CompletableFuture<?> patient = routed.client.kv().put("key", "never");
          world.advance(STEP.multipliedBy(2));
          assertThat(List.of(hasty.isDone(), patient.isDone())).containsExactly(true, false);
          routed.client.close();
          world.advance(STEP);
          for (CompletableFuture<?> write : List.of(hasty, patient)) {
            assertThatThrownBy(() -> write.getNow(null))
                .cause()
                .isExactlyInstanceOf(EtcdException.class);
          }
        });
  }

  @Test
  void aWriteThatIsCancelledWhileItWaitsIsNeverSent() {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed = connected(world);
          stall(world, routed, 7, false);
          world.await(failedRead(routed.client));
          routed.client.kv().put("cancelled", "never").cancel(true);
          world.await(routed.client.kv().put("key", "once"));
          assertThat(routed.count(PutRequest.class)).isOne();
        });
  }

  /** With a connect timeout of ten seconds or more, one redial follows another without a gap. */
  @Test
  void aSnapshotDoesNotWaitForRedialsWithoutEnd(@TempDir Path directory) {
    Simulation.run(
        1,
        world -> {
          RoutedClient routed =
              connected(world, ClientConfig.DEFAULT.withConnectTimeout(Duration.ofSeconds(10)));
          stall(world, routed, 40, false);
          world.await(failedRead(routed.client));
          CompletableFuture<?> snapshot =
              routed.client.maintenance().withTimeout(STEP).snapshot(directory.resolve("file"));
          world.advance(STEP.multipliedBy(3));
          assertThatThrownBy(() -> snapshot.getNow(null))
              .cause()
              .isExactlyInstanceOf(EtcdException.class);
        });
  }

  /** Lasts long enough to cause a redial. */
  private static CompletableFuture<?> failedRead(Client client) {
    return client.kv().withTimeout(Duration.ofSeconds(4)).get("any").exceptionally(e -> null);
  }

  private static RoutedClient administrator(World world, Client anybody) {
    world.await(anybody.auth().roleAdd("root"));
    world.await(anybody.auth().userAdd("root", "secret"));
    world.await(anybody.auth().userGrantRole("root", "root"));
    world.await(anybody.auth().enable());
    ClientConfig root = ClientConfig.DEFAULT.withCredentials(new Credentials("root", "secret"));
    RoutedClient routed = new RoutedClient(world, Route.ROUND_ROBIN, followers(world).get(0), root);
    world.await(routed.client.kv().get("any"));
    return routed;
  }

  private static RoutedClient connected(World world) {
    return connected(world, ClientConfig.DEFAULT);
  }

  private static RoutedClient connected(World world, ClientConfig config) {
    world.cluster(5).awaitLeader();
    RoutedClient routed =
        new RoutedClient(world, Route.ROUND_ROBIN, followers(world).get(0), config);
    world.await(routed.client.kv().get("any"));
    return routed;
  }

  private static List<SimulatedMember> followers(World world) {
    return world.members().stream().filter(member -> !member.isLeader()).toList();
  }

  /** New connections go to another member, which never serves them. */
  private static void stall(
      World world, RoutedClient routed, int seconds, boolean refusesConnections) {
    List<SimulatedMember> followers = followers(world);
    routed.nextConnections = Optional.of(followers.get(1));
    if (refusesConnections) {
      followers.get(1).kill();
    } else {
      followers.get(1).pause(NO_NEW_CONNECTIONS);
    }
    followers.get(0).pause(Duration.ofSeconds(seconds));
  }

  private static List<CompletableFuture<?>> reads(World world, Kv kv, int count) {
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(kv.get("any"));
      world.advance(STEP);
    }
    return all;
  }
}
