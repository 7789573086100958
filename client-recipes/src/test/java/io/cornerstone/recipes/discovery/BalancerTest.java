package io.cornerstone.recipes.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.cornerstone.client.fake.TestSeeds;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BalancerTest {
  private static final List<Integer> INSTANCES = List.of(1, 3, 0, -5);
  private static final int DRAWS = 100_000;

  private static double[] shares(Balancer<Integer> balancer) {
    double[] shares = new double[INSTANCES.size()];
    for (int i = 0; i < DRAWS; i++) {
      shares[balancer.choose(INSTANCES)] += 1.0 / DRAWS;
    }
    return shares;
  }

  @Test
  void chancesFollowTheWeights() {
    double[] shares =
        shares(Balancer.weighted(weight -> weight, new SplittableRandom(TestSeeds.vary(1))));
    assertThat(shares[0]).isCloseTo(0.25, within(0.01));
    assertThat(shares[1]).isCloseTo(0.75, within(0.01));
    assertThat(shares[2] + shares[3]).isZero();
    double[] equal =
        shares(Balancer.weighted(weight -> 0, new SplittableRandom(TestSeeds.vary(1))));
    assertThat(equal[3]).isCloseTo(0.25, within(0.01));
  }

  @Test
  void aRoundVisitsAll() {
    Balancer<Integer> balancer = Balancer.roundRobin();
    assertThat(balancer.choose(INSTANCES)).isZero();
    assertThat(balancer.choose(INSTANCES)).isEqualTo(1);
    assertThat(balancer.choose(List.of(9))).isZero();
    assertThat(shares(balancer)).containsOnly(new double[] {0.25, 0.25, 0.25, 0.25}, within(0.001));
  }

  @Test
  void onlyCallersOfAnInstanceThatLeavesMove() {
    List<Integer> all = List.of(10, 20, 30, 40);
    List<Integer> fewer = List.of(10, 20, 40);
    int[] callers = new int[all.size()];
    for (int caller = 0; caller < 4_000; caller++) {
      Balancer<Integer> balancer = Balancer.sticky("caller " + caller);
      int before = all.get(balancer.choose(all));
      callers[all.indexOf(before)]++;
      if (before != 30) {
        assertThat(fewer.get(balancer.choose(fewer))).isEqualTo(before);
      }
    }
    assertThat(Arrays.stream(callers)).allMatch(count -> count > 800 && count < 1_200);
  }
}
