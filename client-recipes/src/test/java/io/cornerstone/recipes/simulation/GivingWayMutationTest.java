package io.cornerstone.recipes.simulation;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;
import java.util.stream.Stream;

/**
 * Plants bugs in the rules by which a request for several names gives way, and by which threads
 * write wait notes. Runs with {@code -Dmutations=}.
 */
class GivingWayMutationTest extends PlantedBugs {
  private static final String RECIPES = "src/main/java/io/cornerstone/recipes/";
  private static final String CHECK = RECIPES + "internal/contention/DeadlockCheck.java";
  private static final String HABITS = RECIPES + "lock/internal/thread/ThreadHabits.java";
  private static final String WAITS = RECIPES + "lock/internal/thread/NestedWaits.java";

  private static final List<Mutation> OF_THE_CHECK =
      List.of(
          new Mutation(
              "deadlock check: a cycle in the notes is ignored",
              CHECK,
              "!Collections.disjoint(stuck, names(queue -> !queue.hasRoom()))",
              "false"),
          new Mutation(
              "deadlock check: any note is a cycle",
              CHECK,
              "!Collections.disjoint(stuck, names(queue -> !queue.hasRoom()))",
              "stuck.size() > headed.size()"),
          new Mutation(
              "deadlock check: notes are followed for one step only",
              CHECK,
              "held -> addStuck(held, notes, stuck)",
              "stuck::add"),
          new Mutation(
              "deadlock check: a waiting request counts as a holder",
              CHECK,
              "!waiting.contains(head.createRevision())",
              "true"),
          new Mutation(
              "deadlock check: a new holder does not end a stall",
              CHECK,
              "holders.isEmpty() || !holders.equals(lastHolders)",
              "holders.isEmpty() || lastHolders.isEmpty()"),
          new Mutation(
              "deadlock check: the patience does not double",
              CHECK,
              "stalls.incrementAndGet();",
              ""));

  private static final List<Mutation> OF_THE_HABITS =
      List.of(
          new Mutation(
              "habits: a hand-over is not noticed",
              HABITS,
              "habit.compareAndSet(Habit.UNKNOWN, Habit.HANDS_OVER);",
              ""),
          new Mutation(
              "habits: a hand-over undoes a nesting",
              HABITS,
              "habit.compareAndSet(Habit.UNKNOWN, Habit.HANDS_OVER);",
              "habit.set(Habit.HANDS_OVER);"),
          new Mutation(
              "habits: each own release is a nesting",
              HABITS,
              "if (hasNestedRequest)",
              "if (true)"),
          new Mutation(
              "habits: a wait never ends", HABITS, "() -> isThreadWaiting = false", "() -> {}"),
          new Mutation(
              "habits: a stall is not noticed", WAITS, "hasHold(not(Tracker::isNoted))", "false"),
          new Mutation(
              "habits: a stall is forgotten",
              HABITS,
              "compareAndSet(Habit.HANDS_OVER, Habit.NESTS)",
              "compareAndSet(Habit.HANDS_OVER, Habit.UNKNOWN)"),
          new Mutation(
              "habits: a wait for the own lock is a stall",
              HABITS,
              "return isThreadWaiting",
              "return true"),
          new Mutation(
              "habits: a second release counts", HABITS, "isReleased.getAndSet(true)", "false"),
          new Mutation(
              "habits: a request under a hold that is not noted is overlooked",
              WAITS,
              "!held.names().containsAll(names)",
              "held.tracker().isNoted() && !held.names().containsAll(names)"),
          new Mutation(
              "habits: a note names holds that were handed over",
              WAITS,
              ".filter(held -> held.tracker().isNoted())",
              ""));

  @Override
  protected List<Mutation> mutations() {
    return Stream.concat(
            Mutation.detectedBy(NestedWaitsSimulationTest.class, OF_THE_CHECK).stream(),
            Mutation.detectedBy(HandedOverHoldsSimulationTest.class, OF_THE_HABITS).stream())
        .toList();
  }
}
