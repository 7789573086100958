package io.cornerstone.recipes.timers;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/** The simulations must detect each of these bugs. Runs with {@code -Dmutations}. */
class TimerMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/timer/internal/";
  private static final String LAYOUT =
      "src/main/java/io/cornerstone/recipes/timer/internal/layout/";

  @Override
  protected List<Mutation> mutations() {
    return List.of(
        inFaults(
            "a set replaces the item of a timer that runs",
            "TimerWrites",
            "List.of(mayBeRunning), store(after), replace)",
            "List.of(mayBeRunning), replace, replace)"),
        inFaults(
            "the end of a timer's run does not compare the state",
            "ClaimedTimer",
            "Compare.value(state, Relation.EQUAL, value)",
            "Compare.exists(state)"),
        inFaults(
            "the end of a timer's run is applied to a later set",
            "ClaimedTimer",
            "state.item().filter(Item::isOutdated).isPresent()",
            "false"),
        inFaults(
            "a timer runs early on a slow clock",
            "TimerWorker",
            "scheduledAt.isAfter(claimedAt)",
            "false"),
        inFaults(
            "a timer skips the times that come during its run",
            "TimerWorker",
            "attempt == 1 ? claimedAt",
            "attempt == 1 ? now()"),
        inFaults(
            "a cancel leaves a timer that is ready",
            "TimerState",
            "return ABSENT.withItem(item.map(Item::outdated));",
            "return this;"),
        bug(
                "an identical set starts a timer anew",
                "TimerState",
                "if (isSame || (",
                "if (false && (")
            .detectedBy(TimerTimesSimulationTest.class),
        bug(
                "a delayed copy of a set creates the timer again",
                "TimerUpdate",
                "answer.doubt() != null && revision == 0",
                "false")
            .detectedBy(TimerRacesSimulationTest.class),
        bug(
                "a replay uses up the next time of a timer",
                "TimerState",
                "wasReplay ? due : nextAfter(claimed.runAt().orElseThrow(), covered)",
                "ScheduleText.parse(schedule).next(wasReplay ? due.orElse(covered) : covered)")
            .detectedBy(TimerFailuresSimulationTest.class),
        bug("a paused timer runs", "TimerState", "isPaused ? replay : runAt()", "runAt()")
            .detectedBy(TimerPauseFaultsSimulationTest.class),
        bug(
                "a resumed timer still counts as paused",
                "TimerWrites",
                "after.isPaused() != before.isPaused()",
                "after.isPaused()")
            .detectedBy(TimerPauseFaultsSimulationTest.class));
  }

  private static Mutation inFaults(String name, String type, String original, String replacement) {
    return bug(name, type, original, replacement).detectedBy(TimerFaultsSimulationTest.class);
  }

  private static Mutation bug(String name, String type, String original, String replacement) {
    String directory = type.equals("TimerState") ? LAYOUT : SOURCES;
    return new Mutation(name, directory + type + ".java", original, replacement);
  }
}
