package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.election.LeaderKey;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.CampaignRequest;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.testkit.simulation.RoutedClient.Route;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** While a majority works, a client keeps its locks and sees each change, behind any address. */
class AnyAddressSimulationTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  enum Trouble {
    KILLED,
    CUT_OFF,
    PAUSED,
    HUNG,
    /** The member answers only from memory and ends no stream, like an etcd whose disk hangs. */
    SILENT;

    void begin(World world, SimulatedMember member) {
      switch (this) {
        case KILLED -> member.kill();
        case CUT_OFF, SILENT -> RoutedClient.cutOff(world, member);
        case PAUSED -> member.pause(LONG);
        case HUNG -> member.stallDisk(LONG);
      }
    }

    /** Connects a client, and lets it make some calls, which decide where its streams go. */
    Client connect(World world, Route route, SimulatedMember first, int calls) {
      RoutedClient routed = new RoutedClient(world, route, first);
      routed.keepsStreams = this == SILENT;
      for (int i = 0; i < calls; i++) {
        world.await(routed.client.kv().get("any"));
      }
      return routed.client;
    }
  }

  private record Cell(
      String name, BooleanSupplier isHeld, CompletableFuture<?> waiter, List<Long> seen) {}

  @ParameterizedTest
  @EnumSource
  void aFollowerFails(Trouble trouble) {
    Simulation.run(1, world -> checkAllRoutes(world, trouble, world.cluster(3).awaitFollower()));
  }

  @ParameterizedTest
  @EnumSource
  void theLeaderFails(Trouble trouble) {
    Simulation.run(1, world -> checkAllRoutes(world, trouble, world.cluster(3).awaitLeader()));
  }

  private static void checkAllRoutes(World world, Trouble trouble, SimulatedMember victim)
      throws Exception {
    Client healthy = besides(world, victim);
    Coordinator owner = Coordinator.of(healthy);
    List<Hold> awaited = new ArrayList<>();
    List<Cell> cells = new ArrayList<>();
    for (Route route : EnumSet.complementOf(EnumSet.of(Route.RANDOM))) {
      for (int calls = 0; calls < 3; calls++) {
        String name = route + "-" + calls;
        Coordinator holder = Coordinator.of(trouble.connect(world, route, victim, calls));
        Hold held = world.await(holder.lock("held-" + name).async().acquire());
        awaited.add(world.await(owner.lock(name).async().acquire()));
        Coordinator waiter = Coordinator.of(trouble.connect(world, route, victim, calls));
        List<Long> seen = new ArrayList<>();
        Client watching = trouble.connect(world, route, victim, calls);
        world.await(
            watching.watch().key("flag").listen(event -> seen.add(event.modRevision())).created());
        cells.add(new Cell(name, held::isHeld, waiter.lock(name).async().acquire(), seen));
        world.advance(Duration.ofMillis(world.random().nextInt(100, 1500)));
      }
    }

    trouble.begin(world, victim);
    Duration due = world.elapsed().plusSeconds(15);
    world.await(healthy.kv().put("other", "the first write hangs").exceptionally(e -> null));
    List<Long> written = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      written.add(world.await(healthy.kv().put("flag", "on")).revision());
    }
    awaited.forEach(hold -> world.await(hold.release()));
    world.advance(due.minus(world.elapsed()));

    assertThat(cells).allSatisfy(cell -> assertThat(cell.seen).isEqualTo(written));
    assertThat(cells).allSatisfy(cell -> assertThat(cell.waiter).isCompleted());
    world.advance(Duration.ofSeconds(15));
    assertThat(cells).allMatch(cell -> cell.isHeld.getAsBoolean());
  }

  private static Client besides(World world, SimulatedMember victim) {
    SimulatedMember next = world.members().get((world.members().indexOf(victim) + 1) % 3);
    return new RoutedClient(world, Route.NAME, next).client;
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void aRandomBalancerCostsSomeHoldersTheirLocks(Trouble trouble) {
    List<Boolean> kept = new CopyOnWriteArrayList<>();
    Simulation.run(
        3,
        world -> {
          SimulatedMember victim = world.cluster(3).awaitFollower();
          List<Hold> holds = new ArrayList<>();
          for (int i = 0; i < 100; i++) {
            Coordinator holder = Coordinator.of(trouble.connect(world, Route.RANDOM, victim, 0));
            holds.add(world.await(holder.lock("lock" + i).async().acquire()));
            world.advance(Duration.ofMillis(50));
          }
          trouble.begin(world, victim);
          world.await(besides(world, victim).kv().put("other", "the first write hangs"));
          world.advance(Duration.ofSeconds(30));
          holds.forEach(hold -> kept.add(hold.isHeld()));
        });
    int lost = Collections.frequency(kept, false);
    System.out.printf(
        "measured: %s costs %d of %d holders their lock%n", trouble, lost, kept.size());
    assertThat(lost).isLessThan(kept.size() * 45 / 100); // A single try would fail for a third.
  }

  @ParameterizedTest
  @EnumSource
  void anObserverMovesAndWaitingCallsEndWithoutARepetition(Trouble trouble) {
    Simulation.run(
        1,
        world -> {
          SimulatedMember victim = world.cluster(3).awaitFollower();
          Waits waits = new Waits(world, victim, besides(world, victim));
          trouble.begin(world, victim);
          world.await(waits.owner.kv().put("other", "the first write hangs"));
          world.advance(Duration.ofSeconds(15));
          for (CompletableFuture<?> call : waits.calls) {
            assertThatThrownBy(() -> call.getNow(null))
                .hasCauseInstanceOf(IndeterminateException.class);
          }
          assertThat(waits.routed.count(LockRequest.class)).isOne();
          assertThat(waits.routed.count(CampaignRequest.class)).isOne();
          world.await(waits.owner.electionService().proclaim(waits.leader, "second"));
          world.advance(Duration.ofSeconds(1));
          assertThat(waits.observed).containsExactly("first", "second");
        });
  }

  @Test
  void anElectionEndsNoWaitAndCostsNoHandshake() {
    Simulation.run(
        3,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          SimulatedMember follower = cluster.awaitFollower();
          Waits waits =
              new Waits(world, follower, new RoutedClient(world, Route.NAME, follower).client);
          world.await(Coordinator.of(waits.routed.client).lock("held").async().acquire());
          world.advance(Duration.ofMillis(3500)); // The next probe falls into the election.
          cluster.awaitLeader().losePower();
          world.advance(Duration.ofSeconds(30));
          assertThat(waits.routed.handshakes).isOne();
          waits.assertServedAfterTheOwner(world);
        });
  }

  @Test
  void aNeedlessRedialDisturbsNoWaitAndLeavesNoConnection() {
    Simulation.run(
        1,
        world -> {
          SimulatedMember member = world.cluster(3).awaitFollower();
          Waits waits = new Waits(world, member, besides(world, member));
          member.pause(Duration.ofSeconds(4));
          var _ = waits.routed.client.kv().withTimeout(Duration.ofMillis(3500)).get("any");
          world.advance(Duration.ofSeconds(30));
          world.await(waits.routed.client.kv().get("any"));
          assertThat(waits.routed.handshakes).isEqualTo(2);
          waits.assertServedAfterTheOwner(world);
          waits.observation.cancel(false);
          world.advance(Duration.ofSeconds(1));
          assertThat(world.clients().connections()).as("one for each client").isEqualTo(2);
        });
  }

  @Test
  void aSlowMemberThatAnswersWithinTheCallTimeoutKeepsItsWaits() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          ClientConfig patient = ClientConfig.DEFAULT.withCallTimeout(Duration.ofSeconds(10));
          Waits waits = new Waits(world, cluster.awaitLeader(), cluster.newClient(), patient);
          world.await(waits.routed.client.watch().key("quiet").listen(event -> {}).created());
          waits.routed.delay = Duration.ofSeconds(7);
          world.advance(Duration.ofMinutes(1));
          assertThat(world.await(waits.routed.client.diagnose()).watches().opened()).isOne();
          waits.assertServedAfterTheOwner(world);
        });
  }

  @Test
  void aVeryLongCallTimeoutDoesNotHideAFailedMember() {
    Simulation.run(
        1,
        world -> {
          SimulatedMember victim = world.cluster(3).awaitFollower();
          ClientConfig patient = ClientConfig.DEFAULT.withCallTimeout(LONG);
          Waits waits = new Waits(world, victim, besides(world, victim), patient);
          RoutedClient.cutOff(world, victim);
          world.advance(Duration.ofSeconds(40));
          assertThat(waits.calls).allMatch(CompletableFuture::isCompletedExceptionally);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST_TOO_MANY_REQUESTS", "AUTH_OLD_REVISION", "INVALID_AUTH_TOKEN"})
  void anObserverOutlivesARefusalThatPasses(EtcdError error) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedMember member = cluster.awaitLeader();
          ClientConfig anna =
              ClientConfig.DEFAULT.withCredentials(new Credentials("anna", "secret"));
          Waits waits = new Waits(world, member, cluster.newClient(), anna);
          waits.calls.forEach(call -> call.cancel(false));
          world.advance(Duration.ofSeconds(1));
          waits.routed.rewriteEnd =
              lost -> {
                waits.routed.rewriteEnd = later -> later;
                return Status.UNKNOWN.withDescription(error.message());
              };
          world.breakConnections(member);
          world.advance(Duration.ofSeconds(2));
          world.await(waits.owner.electionService().proclaim(waits.leader, "second"));
          world.advance(Duration.ofSeconds(1));
          assertThat(waits.observed).containsExactly("first", "second");
        });
  }

  @Test
  void anObserverOutlivesAnOutageButNotItsClient() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedMember member = cluster.awaitLeader();
          Waits waits = new Waits(world, member, cluster.newClient());
          member.kill();
          world.advance(Duration.ofMinutes(1));
          member.restart();
          world.advance(Duration.ofSeconds(5));
          world.await(waits.owner.electionService().proclaim(waits.leader, "second"));
          world.await("the new value", () -> waits.observed.equals(List.of("first", "second")));
          member.kill();
          world.advance(Duration.ofSeconds(10));
          waits.routed.client.close();
          world.await("the end", waits.observation::isCompletedExceptionally);
        });
  }

  @Test
  void aWaitThatTimesOutNamesTheRemedy() {
    Simulation.run(
        1,
        world -> {
          LockService locks = world.cluster(1).newClient().lockService();
          world.await(locks.lock("lock", LeaseId.NONE));
          assertThatThrownBy(() -> world.await(locks.lock("lock", LeaseId.NONE)))
              .hasCauseInstanceOf(IndeterminateException.class)
              .hasMessageContaining("use withTimeout to wait longer");
        });
  }

  /** A client that observes an election, campaigns in it, and waits for a lock. */
  private static final class Waits {
    final Client owner;
    final LeaderKey leader;
    final RoutedClient routed;
    final List<CompletableFuture<?>> calls;
    final CompletableFuture<Void> observation;
    final List<String> observed = new ArrayList<>();

    Waits(World world, SimulatedMember member, Client owner) {
      this(world, member, owner, ClientConfig.DEFAULT);
    }

    Waits(World world, SimulatedMember member, Client owner, ClientConfig settings) {
      this.owner = owner;
      LeaseId first = world.await(owner.leases().grant(LONG)).id();
      world.await(owner.lockService().lock("lock", first));
      leader = world.await(owner.electionService().campaign("chief", first, "first")).leader();
      routed = new RoutedClient(world, Route.ROUND_ROBIN, member, settings);
      LeaseId second = world.await(owner.leases().grant(LONG)).id();
      ElectionService elections = routed.client.electionService().withTimeout(LONG);
      calls =
          List.of(
              routed.client.lockService().withTimeout(LONG).lock("lock", second),
              elections.campaign("chief", second, "next"));
      observation = elections.observe("chief", now -> observed.add(now.kv().value().utf8()));
      world.advance(Duration.ofSeconds(1));
    }

    void assertServedAfterTheOwner(World world) {
      assertThat(calls).noneMatch(CompletableFuture::isDone);
      world.await(owner.leases().revoke(leader.lease()));
      calls.forEach(world::await);
      world.await("the next leader", () -> observed.equals(List.of("first", "next")));
    }
  }
}
