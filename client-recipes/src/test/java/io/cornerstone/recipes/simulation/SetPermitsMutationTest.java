package io.cornerstone.recipes.simulation;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/**
 * Leaves out parts of a change of the number of permits. The simulations must detect that with the
 * seeds of a normal build. Runs with {@code -Dmutations}.
 */
class SetPermitsMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/contention/";

  @Override
  protected List<Mutation> mutations() {
    return List.of(
        new Mutation(
                "a waiter does not store the new number of permits",
                SOURCES + "QueuedKeys.java",
                ".then(writes())\n",
                "\n")
            .detectedBy(SetPermitsFaultSimulationTest.class),
        new Mutation(
                "waiters get no notice of a new number of permits",
                SOURCES + "PermitLimits.java",
                "listenersOf(name).forEach(Runnable::run);",
                "")
            .detectedBy(SetPermitsFaultSimulationTest.class),
        new Mutation(
                "a late write brings back an old number of permits",
                SOURCES + "QueuedKeys.java",
                ".when(Compare.modRevision(first.key(), Relation.LESS, writtenUpTo + 1))",
                "")
            .detectedBy(SetPermitsSimulationTest.class),
        new Mutation(
                "a foreign write keeps the old number of permits in a key",
                SOURCES + "QueuedKeys.java",
                "wasOvertaken(result, writtenUpTo)",
                "false")
            .detectedBy(SetPermitsSimulationTest.class));
  }
}
