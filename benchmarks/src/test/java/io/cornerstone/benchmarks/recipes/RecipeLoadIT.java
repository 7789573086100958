package io.cornerstone.benchmarks.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecipeLoadIT {
  @Test
  @Tag("long")
  void measuresEveryLine() throws Exception {
    try (TestCluster cluster = TestCluster.start(1);
        RecipeLoad load = new RecipeLoad(CornerstoneRecipes::new, 3)) {
      for (RecipeLine line : RecipeLine.values()) {
        PeerResult result = load.measure(line, cluster.endpoints().get(0), Duration.ofMillis(50));

        assertThat(result.title()).isEqualTo(line.title());
        assertThat(result.values().values()).isNotEmpty().allMatch(Double::isFinite);
        assertThat(RecipePlan.USAGE).contains(line.argument());
      }
    }
  }

  @Test
  void aDelayedLinkCarriesACallNoFasterThanItsRoundTrip() throws Exception {
    Duration roundTrip = RecipePlan.parse("--round-trip", "50").roundTrip();
    TestCluster cluster = TestCluster.start(1);
    RecipeServer server =
        DelayedLink.before(new RecipeServer(cluster.endpoints().get(0), cluster::close), roundTrip);
    try (Client client = Client.connect(server.endpoint())) {
      client.kv().put("key", "value").join();
      Stopwatch watch = Stopwatch.start();

      assertThat(client.kv().get("key").join().count()).isOne();
      assertThat(watch.seconds()).isGreaterThanOrEqualTo(0.05);
    } finally {
      server.stop().run();
    }
  }

  @Test
  void argumentsSelectLinesAndContestants() {
    RecipePlan plan =
        RecipePlan.parse("--lines", "drain,lock-8", "--contestants", "etcd", "--seconds", "0.5");

    assertThat(plan.lines()).containsExactly(RecipeLine.DRAIN, RecipeLine.LOCK_8);
    assertThat(plan.contestants()).containsExactly(Contestant.ETCD);
    assertThat(RecipePlan.parse().contestants())
        .containsExactly(Contestant.CORNERSTONE, Contestant.ETCD, Contestant.CURATOR);
    assertThat(plan.duration()).hasMillis(500);
  }

  @Test
  void aBadArgumentIsNamed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecipePlan.parse("--lines", "queue,stack"))
        .withMessage("--lines does not know 'stack'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecipePlan.parse("--seconds", "0"))
        .withMessage("--seconds must be a positive number, not 0");
  }
}
