package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.cli.inspect.SessionView;
import java.time.Clock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "sessions",
    description = "Lists the sessions, each with what it holds and waits for.",
    customSynopsis = "ctl recipes sessions [options] [prefix]")
final class RecipesSessionsCommand extends RecipesCommand {
  @Mixin private final Paging paging = new Paging();

  @Option(names = "--id", description = "Show only this session, with all its places.")
  private String id = "";

  RecipesSessionsCommand(Context context, Clock clock) {
    super(context, clock);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void inspect() {
    String prefix = prefix();
    Page<SessionView> page =
        id.isEmpty()
            ? paging.collect((cursor, limit) -> inspector().sessions(prefix, cursor, limit))
            : inspector().sessionAsPage(prefix, Inspector.leaseId(id));
    print(
        page,
        RecipeJson::of,
        text -> text.sessions(page.items()),
        id.isEmpty() ? "No session takes part in a recipe." : whyNoSession());
    remarkTooLong(page);
  }

  private String whyNoSession() {
    return await(client().leases().timeToLive(Inspector.leaseId(id))).exists()
        ? "The lease is alive, but in no recipe; \"lease timetolive --keys\" lists its keys."
        : "The lease has ended.";
  }
}
