package io.cornerstone.client;

import io.cornerstone.client.internal.watch.WatchStreamSimulationTest;
import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.nio.file.Path;
import java.util.List;

/**
 * Inserts one bug at a time into the client. The simulation must detect it with the seeds of a
 * normal build. Runs with {@code -Dmutations}.
 */
class MutationTest extends PlantedBugs {
  @Override
  protected Path sources() {
    return Path.of("src/main/java/io/cornerstone/client/internal");
  }

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        WatchStreamSimulationTest.class,
        List.of(
            new Mutation(
                "the listener's thread decides whether the watcher is paused",
                "watch/WatchStream.java",
                "      loop.execute(() -> {\n        if (handle.isFull()) {",
                "      boolean isFull = handle.isFull();\n"
                    + "      loop.execute(() -> {\n        if (isFull) {"),
            new Mutation(
                "a watcher's end is recorded after the listener was notified",
                "watch/WatcherHandle.java",
                "      end = reason;\n      askedCreated = created;",
                "      askedCreated = created;")));
  }
}
