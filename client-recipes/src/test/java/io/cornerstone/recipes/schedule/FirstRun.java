package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;

import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;

/** The work of the first run of a job that two instances have scheduled. */
interface FirstRun {
  void run(Instance instance, JobRun run) throws Exception;

  /** The first run is on "a"; later ones return at once, on "a" or "b". */
  static Instance start(Stage stage, JobOptions options, FirstRun first) {
    Instance a = stage.start("a", "01 12:00");
    a.coordinator()
        .schedule(
            JOB,
            NIGHTLY,
            options,
            run -> {
              stage.note(run);
              if (stage.runs.size() == 1) {
                first.run(a, run);
              }
            });
    stage.jumpTo("02 02:00");
    stage.start("b", "02 02:00").coordinator().schedule(JOB, NIGHTLY, options, stage::note);
    stage.pass(1);
    return a;
  }
}
