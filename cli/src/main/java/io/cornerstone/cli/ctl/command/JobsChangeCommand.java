package io.cornerstone.cli.ctl.command;

import com.google.gson.JsonObject;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.inspect.JobAction;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Changes a scheduled job. */
abstract class JobsChangeCommand extends RecipesCommand {
  private final JobAction action;
  private final String done;

  @Option(
      names = "--key-prefix",
      description = "The start of the name that is the application's key prefix; rarely needed.")
  private @Nullable String keyPrefix;

  private JobsChangeCommand(Context context, Clock clock, JobAction action, String done) {
    super(context, clock);
    this.action = action;
    this.done = done;
  }

  @Override
  final void inspect() {
    String name = onlyWord("the command needs the name of a job");
    RecipeId id =
        keyPrefix == null ? find(name) : new RecipeId(RecipeId.Shape.JOB, name, keyPrefix);
    Recipe.Job job = (Recipe.Job) inspector().show(id).orElseThrow(() -> missing(name));
    if (!action.apply(client(), id, runToken(job.view()))) {
      throw refusal(name, job.view());
    }
    JsonObject json = new JsonObject();
    json.addProperty(done, true);
    print(json, text -> (action == JobAction.GIVE_UP ? "given up" : done) + "\n");
    if (action == JobAction.RUN) {
      remark(
          "A new run gets its start as its scheduled time; a waiting retry keeps its own. \"recipes show\" has the result.");
    }
    if (action == JobAction.RUN && job.view().instances().isEmpty()) {
      remark("No instance has this job now. It runs when one has started.");
    }
    String instance = job.view().runningOn().orElse("its instance");
    if (action == JobAction.STOP) {
      remark(
          "The run on "
              + instance
              + " keeps the job until its work returns; see \"recipes show\".");
    } else if (action == JobAction.GIVE_UP) {
      remark("The work may still run on " + instance + ", beside the next run.");
    }
  }

  /** The run that is meant. */
  long runToken(JobView job) {
    return job.runToken();
  }

  private Failure refusal(String name, JobView job) {
    String why;
    if (action == JobAction.DELETE) {
      why =
          "an instance still has "
              + name
              + "; remove it from the code first. \"recipes jobs pause\" stops its runs";
    } else if (!action.isForRun()) {
      return missing(name);
    } else if (job.runningOn().isEmpty()) {
      why = name + " is not running";
    } else if (action == JobAction.GIVE_UP && runToken(job) == job.runToken() && !job.isStuck()) {
      why = "the run of " + name + " is not stuck; use \"recipes jobs stop\" first";
    } else {
      why = "the run " + runToken(job) + " of " + name + " has ended, so nothing was done";
    }
    return new Failure(Failure.ERROR, why);
  }

  private RecipeId find(String name) {
    List<RecipeId> jobs = inspector().jobs(name);
    if (jobs.size() > 1) {
      List<String> prefixes = jobs.stream().map(job -> '"' + job.keyPrefix() + '"').toList();
      throw new Failure(
          Failure.ERROR,
          "several jobs are named " + name + "; set --key-prefix to one of " + prefixes);
    }
    return jobs.stream().findFirst().orElseThrow(() -> missing(name));
  }

  private static Failure missing(String name) {
    return new Failure(
        Failure.ERROR, "no job that you may read is named " + name + "; see \"recipes jobs list\"");
  }

  @Command(
      name = "run",
      description = "Asks for one more run of a job, even a paused one. Does not wait for it.",
      customSynopsis = "ctl recipes jobs run [options] <name>")
  static final class Run extends JobsChangeCommand {
    Run(Context context, Clock clock) {
      super(context, clock, JobAction.RUN, "requested");
    }
  }

  @Command(
      name = "pause",
      description = "Starts no due time of a job until it is resumed. The current run continues.",
      customSynopsis = "ctl recipes jobs pause [options] <name>")
  static final class Pause extends JobsChangeCommand {
    Pause(Context context, Clock clock) {
      super(context, clock, JobAction.PAUSE, "paused");
    }
  }

  @Command(
      name = "resume",
      description = "Ends the pause of a job. By default, the latest missed time runs now.",
      customSynopsis = "ctl recipes jobs resume [options] <name>")
  static final class Resume extends JobsChangeCommand {
    Resume(Context context, Clock clock) {
      super(context, clock, JobAction.RESUME, "resumed");
    }
  }

  /** Changes one run. */
  private abstract static class OfRun extends JobsChangeCommand {
    @Option(
        names = "--token",
        description =
            "Only the run with this token, from \"recipes show\"; default: the current run.")
    private @Nullable Long token;

    OfRun(Context context, Clock clock, JobAction action, String done) {
      super(context, clock, action, done);
    }

    @Override
    final long runToken(JobView job) {
      return token == null ? job.runToken() : token;
    }
  }

  @Command(
      name = "stop",
      description = "Interrupts the current run of a job. It is neither repeated nor retried.",
      customSynopsis = "ctl recipes jobs stop [options] <name>")
  static final class Stop extends OfRun {
    Stop(Context context, Clock clock) {
      super(context, clock, JobAction.STOP, "stopped");
    }
  }

  @Command(
      name = "give-up",
      description = "Takes a job from a stuck run. The next run can then start beside its work.",
      customSynopsis = "ctl recipes jobs give-up [options] <name>")
  static final class GiveUp extends OfRun {
    GiveUp(Context context, Clock clock) {
      super(context, clock, JobAction.GIVE_UP, "givenUp");
    }
  }

  @Command(
      name = "delete",
      description = "Deletes the state and the history of a job that no instance has any more.",
      customSynopsis = "ctl recipes jobs delete [options] <name>")
  static final class Delete extends JobsChangeCommand {
    Delete(Context context, Clock clock) {
      super(context, clock, JobAction.DELETE, "deleted");
    }
  }
}
