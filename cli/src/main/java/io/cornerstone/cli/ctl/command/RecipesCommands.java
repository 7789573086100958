package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import java.time.Clock;
import picocli.CommandLine;

/** The commands below {@code recipes}. A class of its own, so that other commands load none. */
final class RecipesCommands {
  private RecipesCommands() {}

  static void addTo(CommandLine recipes, Context context, Clock clock) {
    recipes.addSubcommand(new RecipesListCommand(context, clock));
    recipes.addSubcommand(new RecipesShowCommand(context, clock));
    recipes.addSubcommand(new RecipesSessionsCommand(context, clock));
    recipes.addSubcommand(new RecipesReleaseCommand(context, clock));
    CommandLine jobs =
        CommandTree.group(
            recipes, "jobs", "Scheduled jobs; \"recipes show\" prints their history.");
    jobs.addSubcommand(new JobsListCommand(context, clock));
    jobs.addSubcommand(new JobsChangeCommand.Run(context, clock));
    jobs.addSubcommand(new JobsChangeCommand.Pause(context, clock));
    jobs.addSubcommand(new JobsChangeCommand.Resume(context, clock));
    jobs.addSubcommand(new JobsChangeCommand.Stop(context, clock));
    jobs.addSubcommand(new JobsChangeCommand.GiveUp(context, clock));
    jobs.addSubcommand(new JobsChangeCommand.Delete(context, clock));
    CommandLine timers = CommandTree.group(recipes, "timers", "Timers, which are stored by key.");
    timers.addSubcommand(new TimersListCommand(context, clock));
    timers.addSubcommand(new TimersChangeCommand.Cancel(context, clock));
    timers.addSubcommand(new TimersChangeCommand.Pause(context, clock));
    timers.addSubcommand(new TimersChangeCommand.Resume(context, clock));
    timers.addSubcommand(new TimersChangeCommand.Run(context, clock));
    timers.addSubcommand(new TimersChangeCommand.Retry(context, clock));
    CommandLine delayed =
        CommandTree.group(recipes, "delayed", "Items of a queue that wait for a time.");
    delayed.addSubcommand(new DelayedListCommand(context, clock));
    delayed.addSubcommand(new TimersChangeCommand.CancelDelayed(context, clock));
    CommandLine letters =
        CommandTree.group(
            recipes,
            "dead-letters",
            "Items of a queue and runs of timers that have failed too often.");
    letters.addSubcommand(new DeadLettersListCommand(context, clock));
    letters.addSubcommand(new DeadLettersChangeCommand.Retry(context, clock));
    letters.addSubcommand(new DeadLettersChangeCommand.Drop(context, clock));
  }
}
