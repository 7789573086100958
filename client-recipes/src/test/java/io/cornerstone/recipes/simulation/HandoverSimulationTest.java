package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedEntry;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.discovery.Balancer;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The instances of a service replace their keys before their lost sessions are revoked. */
class HandoverSimulationTest {
  private static final EtcdException REFUSAL =
      new EtcdException(StatusCode.FAILED_PRECONDITION, null, "refused");

  private static CoordinatedService<String> orders(Coordinator of) throws InterruptedException {
    return of.service("orders", Codec.UTF8);
  }

  private static void beginOutage(Pair pair) {
    pair.cluster.members().get(0).stop();
    pair.world.advance(WAIT);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void callersSeeAllInstancesThroughOutages(int members) {
    Simulation.run(
        3,
        world -> {
          SimulatedCluster cluster = world.cluster(members);
          List<CoordinatedEntry<String>> entries = new ArrayList<>();
          for (int i = 0; i < 3; i++) {
            entries.add(orders(Coordinator.of(cluster.newClient())).register("host " + i));
          }
          CoordinatedService<String> caller = orders(Coordinator.of(cluster.newClient()));
          List<Integer> sizes = new ArrayList<>();
          caller.onChange(instances -> sizes.add(instances.size()));
          for (int outage = 0; outage < 2; outage++) {
            cluster.members().forEach(SimulatedMember::stop);
            world.advance(Duration.ofMillis(world.random().nextInt(12_000, 40_000)));
            entries.get(0).update("outage " + outage);
            cluster.members().forEach(SimulatedMember::restart);
            world.advance(WAIT);
            assertThat(caller.instances())
                .containsExactlyInAnyOrder("outage " + outage, "host 1", "host 2");
          }
          assertThat(sizes).containsOnly(3);
        });
  }

  @Test
  void aCallerThatReturnsAfterACompactionSeesNoGap() {
    Pair.run(pair -> {
      orders(pair.bert).register("bert");
      List<List<String>> seen = new ArrayList<>();
      orders(pair.anna).onChange(seen::add);
      pair.world.isolate(pair.annasProcess);
      beginOutage(pair);
      pair.cluster.members().get(0).restart();
      pair.world.advance(WAIT);
      pair.world.await(pair.admin.kv().put("other", ""));
      pair.world.await(pair.admin.kv().compact(pair.revision()));
      pair.world.heal();
      pair.world.advance(WAIT);
      assertThat(seen).isEmpty();
    });
  }

  @Test
  void anInstanceThatClosesInTheOutageIsNotRegisteredAgain() {
    Pair.run(pair -> {
      orders(pair.anna).register("stays");
      CoordinatedEntry<String> leaving = orders(pair.anna).register("leaves");
      CoordinatedService<String> caller = orders(pair.bert);
      beginOutage(pair);
      leaving.close();
      pair.cluster.members().get(0).restart();
      pair.world.await("the session", () -> pair.anna.sessions().current().isPresent());
      assertThat(pair.keys("orders/")).isOne();
      pair.world.advance(WAIT);
      assertThat(caller.instances()).containsExactly("stays");
    });
  }

  @Test
  void anInstanceThatClosesDuringItsHandoverIsRemoved() {
    Pair.run(pair -> {
      var instance = orders(pair.anna).async().register(pair.anna.sessions(), "anna");
      pair.world.await(instance.registered());
      beginOutage(pair);
      pair.annasTap.beforeNextAnswer("commit", instance::closeAsync);
      pair.cluster.members().get(0).restart();
      pair.world.advance(WAIT);
      assertThat(pair.keys("orders")).isZero();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"grant hangs", "grant fails", "commit hangs", "commit fails"})
  void aFailedHandoverDelaysTheRevocationByASecondAtMost(String fault) {
    Pair.run(pair -> {
      orders(pair.anna).register("anna");
      pair.anna.group("team").join(Bytes.EMPTY);
      List<Integer> teamSizes = new ArrayList<>();
      pair.bert.group("team").onChange(members -> teamSizes.add(members.size()));
      pair.cluster.members().get(0).stop();
      pair.world.advance(SECOND);
      boolean isOfGrant = fault.startsWith("grant");
      String call = isOfGrant ? "grantAndKeepAlive" : "commit";
      List<CompletableFuture<Void>> gates = new ArrayList<>();
      for (int i = 0; i < (isOfGrant ? 18 : 1); i++) {
        if (fault.endsWith("hangs")) {
          gates.add(pair.annasTap.holdNext(call));
        } else {
          pair.annasTap.failNext(call, REFUSAL);
        }
      }
      CompletableFuture<Object> revoked = pair.annasTap.nextAnswer("revoke");
      pair.world.advance(WAIT);
      pair.cluster.members().get(0).restart();
      // The client notices the return after one pause. The rest is for the round trips.
      pair.world.advance(pair.anna.client().config().backoffMax().plusMillis(1_200));
      assertThat(revoked).isDone();

      gates.forEach(gate -> gate.complete(null));
      pair.world.advance(WAIT);
      assertThat(pair.keys("orders/")).isOne();
      assertThat(teamSizes).doesNotContain(2).endsWith(1);
    });
  }

  @Test
  void newLookupsAndNewBalancersSpreadTheirFirstCalls() {
    Pair.run(pair -> {
      for (String host : List.of("a", "b", "c")) {
        orders(pair.bert).register(host);
      }
      Map<String, Integer> ofLookups = new HashMap<>();
      Map<String, Integer> ofBalancers = new HashMap<>();
      for (int i = 0; i < 90; i++) {
        CoordinatedService<String> orders = orders(pair.anna);
        ofLookups.merge(orders.choose().orElseThrow(), 1, Integer::sum);
        ofBalancers.merge(orders.choose(Balancer.roundRobin()).orElseThrow(), 1, Integer::sum);
      }
      assertThat(ofLookups.values()).hasSize(3).allMatch(calls -> calls >= 15);
      assertThat(ofBalancers.values()).hasSize(3).allMatch(calls -> calls >= 15);
      CoordinatedService<String> kept = orders(pair.anna);
      assertThat(List.of(kept.choose(), kept.choose(), kept.choose())).doesNotHaveDuplicates();
    });
  }
}
