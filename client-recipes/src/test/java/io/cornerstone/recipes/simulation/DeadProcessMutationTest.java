package io.cornerstone.recipes.simulation;

import io.cornerstone.recipes.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes contenders depend on a process that may be dead. {@link DeadProcessSimulationTest} must
 * detect that with the seeds of a normal build. Runs with {@code -Dmutations}.
 */
@EnabledIfSystemProperty(named = "mutations", matches = ".*")
class DeadProcessMutationTest {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/internal/contention/";

  static List<Mutation> mutations() {
    return Mutation.selected(
        List.of(
            new Mutation(
                "a waiter for a permit waits for a dead waiter",
                SOURCES + "Predecessors.java",
                " && isOfSameProcess.test(rivals.get(0))",
                ""),
            new Mutation(
                "a dead poller leaves its key",
                SOURCES + "Contender.java",
                "if (whenBlocked == null) {",
                "if (true) {")));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("mutations")
  void theSimulationDetects(Mutation mutation, @TempDir Path directory) throws IOException {
    mutation.assertDetectedBy(DeadProcessSimulationTest.class, directory);
  }
}
