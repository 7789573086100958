package io.cornerstone.recipes.schedule;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/**
 * {@link JobFaultsSimulationTest} must detect each of these bugs with the seeds of a normal build.
 * Runs with {@code -Dmutations}.
 */
class JobMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/job/internal/";

  @Override
  protected List<Mutation> mutations() {
    return Mutation.detectedBy(
        JobFaultsSimulationTest.class,
        List.of(
            new Mutation(
                "a claim does not wait for the running job",
                SOURCES + "Job.java",
                "|| live.runningOn().isPresent()",
                ""),
            new Mutation(
                "a claim does not compare the state of the job",
                SOURCES + "Job.java",
                "key.enterWith(live.unchanged(keys),",
                "key.enterWith(List.of(),"),
            new Mutation(
                "a job's outcome overwrites the state of a later run",
                SOURCES + "RunningJob.java",
                "Txn txn = recording(change);",
                "Txn txn = client.txn().then(change.writes(keys));"),
            new Mutation(
                "a job runs without the watchdog of its hold",
                "src/main/java/io/cornerstone/recipes/internal/work/Task.java",
                "hold.call(() -> begun.add(watched(code)))",
                "begun.add(watched(code))"),
            new Mutation(
                "a job that was cut off is not repeated",
                SOURCES + "Change.java",
                "!repeats.isLast(ended.usedRepeats() + 1L)",
                "false"),
            new Mutation(
                "a job's missed times have no line",
                SOURCES + "Planner.java",
                "times.size() > runs ?",
                "false ?"),
            new Mutation(
                "a job's death has no line",
                SOURCES + "Planner.java",
                "job.end(Outcome.CUT_OFF, \"the instance has died or lost its session\", options, now)",
                "job.withdraw(now)"),
            new Mutation(
                "a job trusts a clock that is far ahead",
                "src/main/java/io/cornerstone/recipes/internal/layout/schedule/DueTimes.java",
                "stored.isAfter(now.plus(SKEW_MAX))",
                "false")));
  }
}
