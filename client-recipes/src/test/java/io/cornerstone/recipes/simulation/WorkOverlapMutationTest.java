package io.cornerstone.recipes.simulation;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/**
 * {@link WorkOverlapSimulationTest} must detect each of these bugs with the seeds of a normal
 * build. Runs with {@code -Dmutations}.
 */
class WorkOverlapMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/hold/";

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        WorkOverlapSimulationTest.class,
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
}
