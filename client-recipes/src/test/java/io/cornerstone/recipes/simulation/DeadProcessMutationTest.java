package io.cornerstone.recipes.simulation;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/**
 * Makes contenders depend on a process that may be dead. {@link DeadProcessSimulationTest} must
 * detect that with the seeds of a normal build. Runs with {@code -Dmutations}.
 */
class DeadProcessMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/contention/";

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        DeadProcessSimulationTest.class,
        List.of(
            new Mutation(
                "a waiter for a permit waits for a dead waiter",
                SOURCES + "PositionRule.java",
                " && isOfSameProcess.test(rivals.get(0))",
                ""),
            new Mutation(
                "a dead poller leaves its key",
                SOURCES + "Contender.java",
                "if (whenBlocked == null) {",
                "if (true) {")));
  }
}
