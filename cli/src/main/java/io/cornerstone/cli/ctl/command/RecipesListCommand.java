package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.cli.inspect.Search;
import java.time.Clock;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "list",
    description = "Lists the locks, elections, queues, jobs, partitions and other recipes in use.",
    customSynopsis = "ctl recipes list [options] [prefix]")
class RecipesListCommand extends RecipesCommand {
  @Mixin private final Paging paging = new Paging();

  @Option(names = "--every-key", description = "Do not skip long runs of other keys; can be slow.")
  private boolean readsEveryKey;

  @Option(
      names = "--problems",
      description = "Only what fails, is late or stuck, or lacks an instance to do its work.")
  private boolean wantsProblems;

  RecipesListCommand(Context context, Clock clock) {
    super(context, clock);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void inspect() {
    Inspector inspector = inspector();
    List<String> prefixes = inspector.prefixesFor(prefix());
    Search search = new Search(readsEveryKey, isForJobs());
    Page<Recipe> page =
        paging.collect((cursor, limit) ->
            Page.across(
                    prefixes, cursor, (prefix, from) -> inspector.list(prefix, from, limit, search))
                .filter(this::isWanted));
    show(page);
    if (page.items().stream().anyMatch(recipe -> recipe.kinds().size() > 1)) {
      remark("A kind with ? is a guess: no process in that recipe describes itself.");
    }
    remarkTooLong(page);
    if (!page.skipped().isEmpty()) {
      remark(
          "Long runs of other keys were skipped, the first from %s; --every-key reads them."
              .formatted(page.skipped().get(0).key().utf8().replace("\0", "")));
    }
  }

  boolean isForJobs() {
    return false;
  }

  boolean isWanted(Recipe recipe) {
    return !wantsProblems || recipe.needsAttention();
  }

  final boolean wantsProblems() {
    return wantsProblems;
  }

  void show(Page<Recipe> page) {
    String none =
        wantsProblems ? "No recipe with a problem was found." : "No recipe in use was found.";
    print(page, RecipeJson::of, text -> text.list(page.items()), none);
  }
}
