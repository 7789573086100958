package io.cornerstone.benchmarks.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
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
        assertThat(result.values().values()).singleElement().matches(Double::isFinite);
        assertThat(RecipePlan.USAGE).contains(line.argument());
      }
    }
  }

  @Test
  void argumentsSelectLinesAndContestants() {
    RecipePlan plan =
        RecipePlan.parse("--lines", "drain,lock-8", "--contestants", "etcd", "--seconds", "0.5");

    assertThat(plan.lines()).containsExactly(RecipeLine.DRAIN, RecipeLine.LOCK_8);
    assertThat(plan.contestants()).containsExactly(Contestant.ETCD);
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
