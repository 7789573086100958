package io.cornerstone.recipes.simulation;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/** Plants bugs in the wait for an earlier round. Runs with {@code -Dmutations=}. */
class UnfinishedRoundsMutationTest extends PlantedBugs {
  private static final String RECIPES = "src/main/java/io/cornerstone/recipes/";
  private static final String ROUNDS = RECIPES + "sync/internal/UnfinishedRounds.java";
  private static final String STRAGGLERS = RECIPES + "sync/internal/barrier/Stragglers.java";

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        UnfinishedRoundsSimulationTest.class,
        List.of(
            new Mutation(
                "rounds: a revision from before a restore is trusted",
                STRAGGLERS,
                "Math.min(remembered, read.first().map(KeyValue::modRevision).orElse(0L))",
                "remembered"),
            new Mutation(
                "rounds: a wait goes on through a restore",
                ROUNDS,
                "gone.completeExceptionally(SessionAccess.get().expired(session))",
                "{}"),
            new Mutation(
                "rounds: an entry pauses for a second",
                STRAGGLERS,
                "Duration.ofMillis(50)",
                "Duration.ofSeconds(1)"),
            new Mutation(
                "rounds: only the next entry forgets a round",
                ROUNDS,
                "if (failure == null)",
                "if (false)"),
            new Mutation(
                "rounds: a watch outlasts its coordinator",
                ROUNDS,
                "context.lifecycle().cancelOnClose(gone)",
                "() -> {}")));
  }
}
