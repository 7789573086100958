package io.cornerstone.recipes.lock;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/** Plants bugs that {@link KeptWatchesTest} must detect. Runs with {@code -Dmutations=}. */
class KeptWatchesMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/contention/";

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        KeptWatchesTest.class,
        List.of(
            new Mutation(
                "a remembered deletion from before the read counts",
                SOURCES + "Predecessors.java",
                "event.modRevision() > readAt() && !isRival",
                "(!event.key().equals(request.ownKey()) || event.modRevision() > readAt()) && !isRival"),
            new Mutation(
                "a forgotten event leaves no gap",
                SOURCES + "KeptWatches.java",
                "untaken.droppedUntil = watch.recent.droppedUntil;",
                ""),
            new Mutation(
                "a postponed read never follows",
                SOURCES + "PositionRule.java",
                "missed > 0 ? Next.START_OVER_SOON",
                "false ? Next.START_OVER_SOON")));
  }
}
