package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.TimerJson;
import io.cornerstone.cli.inspect.TimerList;
import io.cornerstone.recipes.internal.operator.TimerControl;
import java.time.Clock;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "list",
    description =
        "Lists timers in the order of their keys, or finds those whose keys start with a text.",
    customSynopsis = "ctl recipes timers list [options] <name> [<key prefix>]")
final class TimersListCommand extends RecipesCommand {
  @Mixin private final Paging paging = new Paging();

  @Option(
      names = "--dead-letters",
      description = "Only timers with a run that has failed for good.")
  private boolean onlyFailed;

  TimersListCommand(Context context, Clock clock) {
    super(context, clock);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void inspect() {
    List<String> words = words();
    if (words.isEmpty() || words.size() > 2) {
      throw Failure.arguments("timers list needs the name of the timers, and at most a key prefix");
    }
    TimerList timers = new TimerList(client(), words.get(0));
    String prefix = words.size() == 2 ? words.get(1) : "";
    Page<TimerControl.Entry> page =
        paging.collect((cursor, limit) -> timers.list(prefix, onlyFailed, cursor, limit));
    print(page, TimerJson::of, text -> text.timers().list(page.items()), "No timer was found.");
  }
}
