package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import picocli.CommandLine;

/** The commands below {@code recipes}. A class of its own, so that other commands load none. */
final class RecipesCommands {
  private RecipesCommands() {}

  static void addTo(CommandLine recipes, Context context) {
    recipes.addSubcommand(new RecipesListCommand(context));
    recipes.addSubcommand(new RecipesShowCommand(context));
    recipes.addSubcommand(new RecipesSessionsCommand(context));
    recipes.addSubcommand(new RecipesReleaseCommand(context));
    CommandLine letters =
        CommandTree.group(recipes, "dead-letters", "Items of a queue that have failed too often.");
    letters.addSubcommand(new DeadLettersListCommand(context));
    letters.addSubcommand(new DeadLettersChangeCommand.Retry(context));
    letters.addSubcommand(new DeadLettersChangeCommand.Drop(context));
  }
}
