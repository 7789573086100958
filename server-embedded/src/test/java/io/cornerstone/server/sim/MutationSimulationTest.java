package io.cornerstone.server.sim;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.nio.file.Path;
import java.util.List;

/** The server's tests must detect each of the {@link Mutations} with the seeds of the long run. */
class MutationSimulationTest extends PlantedBugs {
  @Override
  protected List<Mutation> mutations() {
    return Mutations.ALL;
  }

  @Override
  protected Path sources() {
    return Path.of("src/main/java/io/cornerstone/server");
  }

  @Override
  protected List<String> jvmOptions() {
    // The whole exploration would take ten minutes for each bug.
    return List.of("-Dcornerstone.long=true", "-Dcornerstone.stride=61");
  }
}
