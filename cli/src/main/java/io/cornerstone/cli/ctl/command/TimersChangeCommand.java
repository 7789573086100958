package io.cornerstone.cli.ctl.command;

import com.google.gson.JsonObject;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.inspect.DelayedItems;
import io.cornerstone.cli.inspect.TimerList;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Changes timers or delayed items, one for each operand after the name of the recipe. */
abstract class TimersChangeCommand extends RecipesCommand {
  private final String done;
  private final String refusal;

  private TimersChangeCommand(Context context, Clock clock, String done, String refusal) {
    super(context, clock);
    this.done = done;
    this.refusal = refusal;
  }

  abstract boolean change(String name, String target);

  @Override
  final void inspect() {
    List<String> words = words();
    if (words.size() < 2) {
      throw Failure.arguments("the command needs a name, and at least one key or id");
    }
    List<String> missing = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (String target : words.subList(1, words.size())) {
      try {
        if (!change(words.get(0), target)) {
          missing.add(target);
        }
      } catch (IllegalStateException refused) {
        errors.add(refused.getMessage()); // It concerns only this target.
      }
    }
    int count = words.size() - 1 - missing.size() - errors.size();
    JsonObject json = new JsonObject();
    json.addProperty(done, count);
    print(json, text -> done + " " + count + "\n");
    if (!missing.isEmpty()) {
      errors.add(refusal + ": " + String.join(", ", missing));
    }
    if (!errors.isEmpty()) {
      throw new Failure(Failure.ERROR, String.join(". ", errors));
    }
  }

  @Command(
      name = "cancel",
      description = "Removes timers. A run that has begun goes on.",
      customSynopsis = "ctl recipes timers cancel [options] <name> <key>...")
  static final class Cancel extends TimersChangeCommand {
    Cancel(Context context, Clock clock) {
      super(context, clock, "cancelled", "no such timer");
    }

    @Override
    boolean change(String name, String key) {
      return new TimerList(client(), name).cancel(key);
    }
  }

  @Command(
      name = "pause",
      description =
          "Starts no due time of timers until they are resumed. A run that has begun goes on.",
      customSynopsis = "ctl recipes timers pause [options] <name> <key>...")
  static final class Pause extends TimersChangeCommand {
    Pause(Context context, Clock clock) {
      super(context, clock, "paused", "no such timer");
    }

    @Override
    boolean change(String name, String key) {
      return new TimerList(client(), name).pause(key);
    }
  }

  @Command(
      name = "resume",
      description = "Ends the pause of timers. One run covers the times that a timer has missed.",
      customSynopsis = "ctl recipes timers resume [options] <name> <key>...")
  static final class Resume extends TimersChangeCommand {
    Resume(Context context, Clock clock) {
      super(context, clock, "resumed", "no such timer");
    }

    @Override
    boolean change(String name, String key) {
      return new TimerList(client(), name).resume(key);
    }
  }

  @Command(
      name = "run",
      description = "Adds one run to timers, even to paused ones. Does not wait for it.",
      customSynopsis = "ctl recipes timers run [options] <name> <key>...")
  static final class Run extends TimersChangeCommand {
    Run(Context context, Clock clock) {
      super(context, clock, "requested", "no such timer");
    }

    @Override
    boolean change(String name, String key) {
      return new TimerList(client(), name).runNow(key);
    }
  }

  @Command(
      name = "retry",
      description = "Runs the dead letters of timers again.",
      customSynopsis = "ctl recipes timers retry [options] <name> <key>...")
  static final class Retry extends TimersChangeCommand {
    Retry(Context context, Clock clock) {
      super(context, clock, "retried", "no dead letter to retry");
    }

    @Override
    boolean change(String name, String key) {
      return new TimerList(client(), name).retry(key);
    }
  }

  @Command(
      name = "cancel",
      description = "Removes items that no consumer has taken, with their payloads.",
      customSynopsis = "ctl recipes delayed cancel [options] <queue> <id>...")
  static final class CancelDelayed extends TimersChangeCommand {
    CancelDelayed(Context context, Clock clock) {
      super(context, clock, "cancelled", "taken, a dead letter, or gone");
    }

    @Override
    boolean change(String queue, String id) {
      return new DelayedItems(client(), queue).cancel(id);
    }
  }
}
