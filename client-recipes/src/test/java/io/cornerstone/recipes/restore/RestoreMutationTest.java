package io.cornerstone.recipes.restore;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/**
 * Inserts one bug at a time into the client or the recipes. {@link RestoreSimulationTest} must
 * detect it with the seeds of a normal build. Runs with {@code -Dmutations}, whose value selects
 * the mutations with that text in their names.
 */
class RestoreMutationTest extends PlantedBugs {
  private static final String CLIENT = "../client-core/src/main/java/io/cornerstone/client/";
  private static final String RECIPES = "src/main/java/io/cornerstone/recipes/";
  private static final String TRACKER = CLIENT + "internal/history/HistoryTracker.java";

  private static final List<Mutation> MUTATIONS =
      List.of(
          new Mutation(
              "a lower revision is not noticed",
              TRACKER,
              "known.isOfCluster(header) && header.getRevision() >= floor",
              "known.isOfCluster(header)"),
          new Mutation("a raised revision is not noticed", TRACKER, "entries(status) > 0", "false"),
          new Mutation(
              "a lagging member counts as a restore",
              TRACKER,
              "read(this::askOthers);",
              "members.read(endpoint, readableKey,"
                  + " h -> { if (h == null) end(Verdict.UNKNOWN); else changed(h); });"),
          new Mutation(
              "a watcher starts from a lost revision",
              TRACKER,
              "whenAbandoned.accept(change);",
              ""),
          new Mutation(
              "leases outlive a restore",
              CLIENT + "internal/lease/LeaseKeeper.java",
              "List.copyOf(leases.values())",
              "List.<KeptLease>of()"),
          new Mutation(
              "a resync reports only newer versions",
              CLIENT + "internal/watch/KnownKeys.java",
              "!known.equals(version)",
              "kv.modRevision() >= next"),
          new Mutation(
              "a cache ignores a list with a lower revision",
              CLIENT + "cache/CacheContent.java",
              "    Set<Bytes> existing =",
              "    if (listRevision < revision) { awaitsList = false; return List.of(); }\n"
                  + "    Set<Bytes> existing ="),
          new Mutation(
              "a linearizable read of a cache accepts older versions in the cluster",
              CLIENT + "cache/CacheContent.java",
              "== own.stream()",
              "<= own.stream()"),
          new Mutation(
              "versions are compared by their revision alone",
              CLIENT + "internal/history/KeyVersion.java",
              "kv.modRevision(), hash",
              "kv.modRevision(), 1"),
          new Mutation(
              "a revision guard keeps a lost revision",
              CLIENT + "view/GuardedRead.java",
              "range != null && at < received",
              "false"),
          new Mutation(
              "recipes stop following their keys",
              RECIPES + "internal/watch/RangeFollower.java",
              "RangeFollower.this::list",
              "() -> {}"),
          new Mutation(
              "a restored key acknowledges a put to a queue",
              RECIPES + "queue/internal/put/PutBatch.java",
              " || key.get().modRevision() <= writer.modRevision()",
              ""));

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(RestoreSimulationTest.class, MUTATIONS);
  }
}
