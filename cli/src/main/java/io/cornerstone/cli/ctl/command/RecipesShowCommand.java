package io.cornerstone.cli.ctl.command;

import com.google.gson.JsonArray;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeJson;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
    name = "show",
    description = "Shows who holds a recipe and who waits, or the state of a queue.",
    customSynopsis = "ctl recipes show [options] <name>")
final class RecipesShowCommand extends RecipesCommand {
  RecipesShowCommand(Context context, Clock clock) {
    super(context, clock);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void inspect() {
    String name = onlyWord("recipes show needs the name of a recipe");
    List<Recipe> recipes = inspector().show(name);
    if (recipes.isEmpty()) {
      throw new Failure(
          Failure.ERROR,
          "no recipe named \""
              + name
              + "\" is in use; a free lock or an idle, empty queue has no keys");
    }
    JsonArray json = new JsonArray();
    recipes.forEach(recipe -> json.add(RecipeJson.of(recipe)));
    print(json, text -> recipes.stream().map(text::details).collect(Collectors.joining("\n")));
  }
}
