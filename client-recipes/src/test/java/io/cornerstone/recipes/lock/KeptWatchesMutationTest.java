package io.cornerstone.recipes.lock;

import io.cornerstone.recipes.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants bugs that {@link KeptWatchesTest} must detect. Runs with {@code -Dmutations=}. */
@EnabledIfSystemProperty(named = "mutations", matches = ".*")
class KeptWatchesMutationTest {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/contention/";

  static List<Mutation> mutations() {
    return Mutation.selected(
        List.of(
            new Mutation(
                "a remembered deletion from before the read counts",
                SOURCES + "QueuePosition.java",
                "event.modRevision() > readAt() && !isRival",
                "(!event.key().equals(own.key()) || event.modRevision() > readAt()) && !isRival"),
            new Mutation(
                "a forgotten event leaves no gap",
                SOURCES + "KeptWatches.java",
                "untaken.droppedUntil = watch.recent.droppedUntil;",
                ""),
            new Mutation(
                "a postponed read never follows",
                SOURCES + "QueuePosition.java",
                "missed > 0 && postponedRead == null",
                "false")));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("mutations")
  void theSimulationDetects(Mutation mutation, @TempDir Path directory) throws IOException {
    mutation.assertDetectedBy(KeptWatchesTest.class, directory);
  }
}
