package io.cornerstone.benchmarks.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecipeLoadTest {
  @Test
  void measuresEveryLine() throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (TestCluster cluster = TestCluster.start(1)) {
      String endpoint = cluster.endpoints().get(0);

      new RecipeLoad(
              () -> new CornerstoneRecipes(endpoint),
              Duration.ofMillis(100),
              new RecipeLoad.Size(10, 3),
              new PrintStream(printed, true, UTF_8))
          .run();
    }

    List<PeerResult> results =
        printed.toString(UTF_8).lines().map(PeerResult::parse).flatMap(Optional::stream).toList();
    assertThat(results)
        .extracting(PeerResult::title)
        .containsExactly(
            "lock hand-overs, 1 contender",
            "lock hand-overs, 8 contenders",
            "lock hand-overs, 64 contenders",
            "semaphore, 16 contenders for 4 permits",
            "counter increments, 8 clients",
            "queue items, put and taken by 8 clients",
            "election, from the end of a leader to the next",
            "cache changes, 10 nodes to 3 clients");
  }
}
