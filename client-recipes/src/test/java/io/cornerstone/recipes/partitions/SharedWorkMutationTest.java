package io.cornerstone.recipes.partitions;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.ArrayList;
import java.util.List;

/**
 * The simulations of this package must detect each of these bugs with the seeds of a normal build.
 * Runs with {@code -Dmutations}.
 */
class SharedWorkMutationTest extends PlantedBugs {
  private static final List<Mutation> BUGS = new ArrayList<>();

  static {
    Class<?> faults = PartitionFaultSimulationTest.class;
    Class<?> moves = RebalancingSimulationTest.class;
    String store = "partition/internal/PartitionStore";
    String owned = "partition/internal/OwnedPartition";
    plant(
        "a hand-over does not wait for the work",
        faults,
        owned,
        "work.stopOthers(store.patience())",
        "ParkingFuture.completedFuture(true)");
    plant(
        "a claim does not read the checkpoint",
        faults,
        store,
        "one.get(0).first()",
        "Optional.empty()");
    plant(
        "an owner that is cut off goes on",
        moves,
        owned,
        ": session.remaining()",
        ": Duration.ofDays(1)");
    plant(
        "a claim ignores other counts",
        moves,
        store,
        "areEmpty(keys.ownersWithOtherCount(count))",
        "areEmpty(List.of())");
    plant("a claim outlasts its member", moves, store, ".when(isPresent(member))", "");
    plant("a release deletes any owner", moves, store, ".when(isPresent(owner))", "");
    plant("a checkpoint is not guarded", moves, store, ".guardedBy(hold)", "");
    Class<?> counts = CountChangeSimulationTest.class;
    plant(
        "an outdated checkpoint counts",
        counts,
        "partition/internal/Generations",
        " && one.modRevision() > since)",
        ")");
    plant(
        "half a conversion counts",
        counts,
        "partition/internal/Generations",
        "if (source.isPresent())",
        "if (false)");
    plant(
        "a late conversion overwrites",
        counts,
        "partition/internal/CountChange",
        "Op.when(isUnchanged(source, revision))",
        "Op.when()");
    plant(
        "a late claim stays",
        moves,
        "partition/internal/Ownership",
        "known.revision() < releasedRevision",
        "true");
    plant(
        "a closing instance keeps its share",
        ClosingInstanceSimulationTest.class,
        "partition/internal/PartitionMember",
        "steps.execute(this::drain)",
        "{}");
    String member = "src/main/java/io/cornerstone/recipes/partition/internal/PartitionMember.java";
    List<Mutation.Edit> claims = // Either of the two guards is enough.
        List.of(
            new Mutation.Edit(member, "steps.execute(this::drain)", "{}"),
            new Mutation.Edit(member, "else if (!context.lifecycle().hasBegunClosing())", "else"));
    BUGS.add(new Mutation("a closing instance claims", List.of(), claims).detectedBy(moves));
    plant(
        "a dead member keeps its share",
        moves,
        "partition/internal/Evictions",
        "!share.due().isEmpty()",
        "false");
    plant(
        "the youngest members get the remainder",
        moves,
        "internal/layout/PartitionKeys",
        "rank < count % members",
        "members - 1 - rank < count % members");
    plant(
        "a consumer does not wait for its predecessor",
        OrderedQueuesSimulationTest.class,
        "partition/internal/InOrderConsumer",
        "awaitPredecessor();",
        "");
    String bids = "limiter/internal/Reservations";
    plant(
        "spans of a limiter overlap",
        RateSimulationTest.class,
        bids,
        "Math.max(bid.fromNanos(), spent)",
        "Math.min(bid.fromNanos(), spent - rate.intervalNanos())");
    Class<?> callers = RateLimiterSimulationTest.class;
    plant(
        "a late permit is granted",
        callers,
        "limiter/internal/Limiter",
        "now - rate.burstNanos() - LATENESS_NANOS",
        "0");
    plant("a distant process starves", callers, bids, "losses > LOSSES_MAX", "false");
    plant(
        "interrupted work counts as complete",
        OnceSimulationTest.class,
        "internal/work/Task",
        "stops.isStopped() || ",
        "");
    plant(
        "a waiter runs the work again",
        OnceSimulationTest.class,
        "RunOnce",
        "!isDone(deadline) && ",
        "");
  }

  private static void plant(String name, Class<?> tests, String type, String code, String bug) {
    String file = "src/main/java/io/cornerstone/recipes/" + type + ".java";
    BUGS.add(new Mutation(name, file, code, bug).detectedBy(tests));
  }

  @Override
  protected List<Mutation> mutations() {
    return BUGS;
  }
}
