package io.cornerstone.recipes.simulation;

import io.cornerstone.recipes.Mutation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@link WorkOverlapSimulationTest} must detect each of these bugs with the seeds of a normal
 * build. Runs with {@code -Dmutations}.
 */
@EnabledIfSystemProperty(named = "mutations", matches = ".*")
class WorkOverlapMutationTest {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/contention/";

  static List<Mutation> mutations() {
    return Mutation.selected(
        List.of(
            new Mutation(
                "a release does not wait for the work",
                SOURCES + "WorkGroup.java",
                "others.stream().map(HeldWork::left)",
                "others.stream().limit(0).map(HeldWork::left)"),
            new Mutation(
                "a forced release does not wait for the holder",
                SOURCES + "ReleaseRequester.java",
                "steps.schedule(lease.granted(),",
                "steps.schedule(Duration.ZERO,")));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("mutations")
  void theSimulationDetects(Mutation mutation, @TempDir Path directory) throws Exception {
    mutation.assertDetectedBy(WorkOverlapSimulationTest.class, directory);
  }
}
