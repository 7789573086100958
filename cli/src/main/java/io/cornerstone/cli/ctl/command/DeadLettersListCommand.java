package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.inspect.DeadItem;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.cli.inspect.TimerJson;
import io.cornerstone.cli.inspect.TimerList;
import io.cornerstone.recipes.internal.operator.TimerControl;
import java.time.Clock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "list",
    description =
        "Lists the dead letters of a queue or of timers, with their causes and the start of each payload.",
    customSynopsis = "ctl recipes dead-letters list [options] <queue or timers>")
final class DeadLettersListCommand extends RecipesCommand {
  @Mixin private final Paging paging = new Paging();

  DeadLettersListCommand(Context context, Clock clock) {
    super(context, clock);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void inspect() {
    String queue = onlyWord("dead-letters list needs the name of a queue or of timers");
    TimerList timers = timersBehind(queue).orElse(null);
    if (timers != null) {
      Page<TimerControl.Entry> page =
          paging.collect((cursor, limit) -> timers.list("", true, cursor, limit));
      print(
          page,
          TimerJson::of,
          text -> text.timers().list(page.items()),
          queue + " has no dead letters.");
      return;
    }
    Page<DeadItem> page = paging.collect(inspector().deadLetters(queue)::list);
    print(
        page,
        RecipeJson::of,
        text -> text.deadLetters(page.items()),
        queue + " has no dead letters.");
  }
}
