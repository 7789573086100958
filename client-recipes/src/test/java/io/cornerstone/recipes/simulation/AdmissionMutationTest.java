package io.cornerstone.recipes.simulation;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/**
 * Puts back the faults that admitted too many holders on etcd only. {@link AdmissionSimulationTest}
 * must detect each with the seeds of a normal build. Runs with {@code -Dmutations=}.
 */
class AdmissionMutationTest extends PlantedBugs {
  private static final String CONTENTION =
      "src/main/java/io/cornerstone/recipes/internal/contention/";
  private static final String WATCH =
      "../client-core/src/main/java/io/cornerstone/client/internal/watch/";

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        AdmissionSimulationTest.class,
        List.of(
            new Mutation(
                "on etcd, a key that shows no lease is no rival",
                CONTENTION + "PredecessorScan.java",
                "rule.isRival(kv) || isInDoubt(kv)",
                "rule.isRival(kv)"),
            new Mutation(
                "on etcd, a check forgets the rivals beyond the wanted ones",
                CONTENTION + "PredecessorList.java",
                "if (!seen.succeeded()) {",
                "if (!seen.succeeded() && found.size() < request.rivalsNeeded()) {"),
            new Mutation(
                "on etcd, the client trusts its own watch ids",
                List.of(),
                List.of(
                    new Mutation.Edit(
                        WATCH + "WatchIds.java",
                        "Chooser chooser = Chooser.UNKNOWN;",
                        "Chooser chooser = Chooser.CLIENT;"),
                    new Mutation.Edit(
                        WATCH + "WatchMux.java", "!WatchWire.isWithin(range, event)", "false")))));
  }
}
