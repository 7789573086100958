package io.cornerstone.cli.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BalancerTest {
  private static final GatewayEndpoint A = GatewayEndpoint.parse("a:1");
  private static final GatewayEndpoint B = GatewayEndpoint.parse("b:1");
  private static final GatewayEndpoint C = GatewayEndpoint.parse("c:1");

  @Test
  void usesLiveEndpointsInTurn() {
    Balancer balancer = balancer(A, B, C);
    assertThat(choices(balancer, 6)).containsExactly(A, B, C, A, B, C);
    balancer.deactivate(B);
    assertThat(choices(balancer, 4)).containsExactly(A, C, A, C);
    balancer.activate(B);
    assertThat(choices(balancer, 3)).containsExactlyInAnyOrder(A, B, C);
  }

  @Test
  void prefersTheLowestPriorityThatIsLive() {
    GatewayEndpoint spare = new GatewayEndpoint("spare", 1, 1, 1000);
    Balancer balancer = balancer(spare, A);
    assertThat(choices(balancer, 50)).containsOnly(A);
    balancer.deactivate(A);
    assertThat(choices(balancer, 50)).containsOnly(spare);
  }

  @Test
  void sharesByWeight() {
    GatewayEndpoint light = new GatewayEndpoint("light", 1, 0, 1);
    GatewayEndpoint heavy = new GatewayEndpoint("heavy", 1, 0, 3);
    List<GatewayEndpoint> chosen = choices(balancer(A, light, heavy), 10_000);
    assertThat(Collections.frequency(chosen, A)).isBetween(50, 150);
    assertThat(Collections.frequency(chosen, light)).isBetween(2300, 2650);
  }

  @Test
  void triesDeadEndpointsLastAndNoneTwice() {
    Balancer balancer = balancer(A, B);
    balancer.deactivate(A);
    assertThat(balancer.choose(Set.of())).contains(B);
    assertThat(balancer.choose(Set.of(B))).contains(A);
    assertThat(balancer.choose(Set.of(A, B))).isEmpty();
  }

  private static Balancer balancer(GatewayEndpoint... endpoints) {
    return new Balancer(List.of(endpoints), new SplittableRandom(1));
  }

  private static List<GatewayEndpoint> choices(Balancer balancer, int count) {
    return Stream.generate(() -> balancer.choose(Set.of()).orElseThrow()).limit(count).toList();
  }
}
