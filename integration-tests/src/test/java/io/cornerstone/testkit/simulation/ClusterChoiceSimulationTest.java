package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.address.Names;
import io.cornerstone.client.internal.env.Network;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.testkit.simulation.RoutedClient.Route;
import io.cornerstone.testkit.simulation.internal.ClientLoop;
import io.cornerstone.testkit.simulation.internal.ProcessExecutor;
import io.cornerstone.testkit.simulation.internal.ProcessThreads;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients with the same endpoints choose the same cluster, or none. */
class ClusterChoiceSimulationTest {
  private static final int SEEDS = 3;
  private static final ClientConfig ROOT =
      ClientConfig.DEFAULT.withCredentials(new Credentials("root", "secret"));

  @ParameterizedTest
  @EnumSource(names = {"LIST", "DNS"})
  void withoutAMajorityCallsFailUntilOneClusterIsLeft(Route route) {
    Simulation.run(
        SEEDS,
        world -> {
          List<SimulatedMember> servers = apart(world);
          RoutedClient app = new RoutedClient(world, route, servers.get(1));

          assertSplit(world, app.client.kv().put("a", "b"), servers);
          assertThat(app.count(PutRequest.class)).isZero();

          servers.get(1).stop();
          servers.get(2).stop();
          world.await(app.client.kv().put("a", "b"));
        });
  }

  @Test
  void namesThatAreResolvedOneAfterTheOtherAllCount() {
    Simulation.run(
        SEEDS,
        world -> {
          List<SimulatedMember> servers = apart(world);
          ProcessThreads threads = world.newThreads("app");
          ClientConfig config =
              ClientConfig.DEFAULT.withEndpoints(
                  servers.get(0).endpoint(), "dns:///n1.test", "dns:///n2.test");
          Network network = new Numbered(world.clients().of("app", threads, config), servers);
          Client client =
              GrpcClient.start(
                  config, ClientLoop.seams(threads, network), new ProcessExecutor(threads));

          assertSplit(world, client.kv().put("a", "b"), servers);
        });
  }

  @Test
  void aWatcherAsFirstCallWaitsForTheChoice() {
    Simulation.run(
        SEEDS,
        world -> {
          List<SimulatedMember> servers = apart(world);
          RoutedClient app = new RoutedClient(world, Route.LIST, servers.get(1));

          CompletableFuture<?> ready = app.client.watch().key("a").listen(_ -> {}).created();
          world.advance(Duration.ofSeconds(10));
          assertThat(app.count(WatchRequest.class)).isZero();
          assertThat(app.count(StatusRequest.class)).isBetween(15L, 150L);

          servers.get(1).stop();
          servers.get(2).stop();
          world.await(ready);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noRequestReachesTheMinority(boolean hasAccessControl) {
    Simulation.run(
        SEEDS,
        world -> {
          SimulatedCluster stray = world.cluster(1);
          SimulatedCluster main = world.cluster(3);
          if (hasAccessControl) {
            enableAccessControl(world, stray);
            enableAccessControl(world, main);
          }
          ClientConfig config = hasAccessControl ? ROOT : ClientConfig.DEFAULT;
          SimulatedMember first = stray.members().getFirst();

          for (int i = 0; i < 5; i++) {
            RoutedClient app = new RoutedClient(world, Route.LIST, first, config);
            IntStream.range(0, 8)
                .mapToObj(_ -> app.client.kv().put("a", "b"))
                .toList()
                .forEach(world::await);
            assertThat(app.count(AuthenticateRequest.class)).isEqualTo(hasAccessControl ? 1 : 0);
          }

          Client direct = world.process("reader").connect(stray, config);
          assertThat(world.await(direct.kv().get("a")).count()).isZero();
        });
  }

  @Test
  void serversWithAccessControlAreToldApartWithoutALogin() {
    Simulation.run(
        1,
        world -> {
          enableAccessControl(world, world.cluster(1));
          enableAccessControl(world, world.cluster(1));
          RoutedClient app = new RoutedClient(world, Route.LIST, world.members().getFirst(), ROOT);

          assertSplit(world, app.client.kv().put("a", "b"), world.members());
          assertThat(app.count(AuthenticateRequest.class)).isZero();
        });
  }

  @Test
  void aClientWithoutALoginStillLearnsThatItNeedsOne() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          enableAccessControl(world, cluster);

          assertThatThrownBy(() -> world.await(cluster.newClient().kv().get("a")))
              .hasMessageContaining(EtcdError.USER_EMPTY.message());
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void severalEndpointsAreAskedOnceAndOnlyForACall(int members) {
    Simulation.run(
        SEEDS,
        world -> {
          RoutedClient app =
              new RoutedClient(world, Route.DNS, world.cluster(members).awaitLeader());
          world.advance(Duration.ofSeconds(10));
          assertThat(app.handshakes).isZero();

          for (int burst = 0; burst < 2; burst++) {
            IntStream.range(0, 200)
                .mapToObj(_ -> app.client.kv().get("a"))
                .toList()
                .forEach(world::await);
          }

          assertThat(app.count(StatusRequest.class)).isEqualTo(members == 1 ? 0 : members);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void silentEndpointsDelayOnlyAClientThatHearsNoMajority(int silent) {
    Simulation.run(
        SEEDS,
        world -> {
          List<SimulatedMember> members = world.cluster(3).members();
          members.subList(0, silent).forEach(member -> member.pause(Duration.ofMinutes(1)));
          RoutedClient app = new RoutedClient(world, Route.LIST, members.getFirst());
          Duration before = world.elapsed();

          world.await(app.client.cluster().memberList(false));

          assertThat(world.elapsed().minus(before).toMillis())
              .isBetween(silent == 1 ? 0L : 1900L, silent == 1 ? 1000L : 3000L);
        });
  }

  @Test
  void aClientThatStartsBeforeItsServersAsksAgain() {
    Simulation.run(
        SEEDS,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          cluster.members().forEach(SimulatedMember::stop);
          Client client = cluster.newClient();
          assertThatThrownBy(() -> world.await(client.kv().put("a", "b")))
              .cause()
              .isNotInstanceOf(IndeterminateException.class)
              .hasMessageContainingAll(cluster.endpoints().toArray(String[]::new));

          CompletableFuture<?> read = client.kv().withTimeout(Duration.ofMinutes(1)).get("a");
          world.advance(Duration.ofSeconds(10));
          cluster.members().forEach(SimulatedMember::restart);

          world.await(read);
        });
  }

  @Test
  void membersThatAnswerAfterTheConnectTimeoutAreHeard() {
    Simulation.run(
        1,
        world -> {
          ClientConfig patient = ClientConfig.DEFAULT.withCallTimeout(Duration.ofSeconds(30));
          RoutedClient app =
              new RoutedClient(world, Route.LIST, world.cluster(3).awaitLeader(), patient);
          app.delay = Duration.ofSeconds(3);

          world.await(app.client.kv().put("a", "b"));
        });
  }

  @Test
  void endpointsThatNeverNameTheirClusterAreUsed() {
    Simulation.run(
        1,
        world -> {
          RoutedClient app = new RoutedClient(world, Route.LIST, world.cluster(3).awaitLeader());
          app.rewriteEnd = end -> app.count(PutRequest.class) == 0 ? Status.UNIMPLEMENTED : end;

          world.await(app.client.kv().put("a", "b"));
        });
  }

  @Test
  void closingEndsTheWaitForTheAnswers() {
    Simulation.run(
        SEEDS,
        world -> {
          SimulatedCluster cluster = world.cluster(3);
          cluster.members().forEach(member -> member.pause(Duration.ofMinutes(1)));
          Client client = cluster.newClient();
          CompletableFuture<?> write = client.kv().put("a", "b");
          world.advance(Duration.ofMillis(100));

          client.close();

          assertThatThrownBy(() -> world.await(write))
              .cause()
              .isInstanceOfSatisfying(
                  EtcdException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.CANCELLED))
              .isNotInstanceOf(IndeterminateException.class);
        });
  }

  /** Three servers, of which each is a cluster of its own. */
  private static List<SimulatedMember> apart(World world) {
    return Stream.generate(() -> world.cluster(1).awaitLeader()).limit(3).toList();
  }

  private static void assertSplit(
      World world, CompletableFuture<?> call, List<SimulatedMember> servers) {
    assertThatThrownBy(() -> world.await(call))
        .cause()
        .isInstanceOfSatisfying(EtcdException.class, e -> assertThat(e.isTransient()).isTrue())
        .isNotInstanceOf(IndeterminateException.class)
        .hasMessageContaining("different clusters")
        .hasMessageContainingAll(
            servers.stream().map(SimulatedMember::endpoint).toArray(String[]::new));
  }

  private static void enableAccessControl(World world, SimulatedCluster cluster) {
    Client root = cluster.newClient();
    world.await(root.auth().roleAdd("root"));
    world.await(root.auth().userAdd("root", "secret"));
    world.await(root.auth().userGrantRole("root", "root"));
    world.await(root.auth().enable());
    world.advance(Duration.ofSeconds(1));
  }

  /** Resolves the name {@code n1.test} to the second server, and so on. */
  private record Numbered(Network network, List<SimulatedMember> servers)
      implements Network, Names {
    @Override
    public ManagedChannel connect(String address) {
      return network.connect(address);
    }

    @Override
    public List<Address> lookUp(EndpointSpec spec) {
      int number = spec.toString().contains("n1.test") ? 1 : 2;
      return List.of(EndpointSpec.parseAddress(servers.get(number).endpoint()));
    }
  }
}
