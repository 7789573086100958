package io.cornerstone.cli.ctl.command;

import com.google.gson.JsonObject;
import io.cornerstone.cli.ctl.recipes.RecipeText;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Participant;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "release",
    description = {
      "Asks the holder of a lock or permit, or a leader, to release, and waits for that.",
      "After the grace period the hold is taken away. An interrupt withdraws the request."
    },
    customSynopsis = "ctl recipes release [options] <name>")
final class RecipesReleaseCommand extends RecipesCommand {
  @Option(names = "--grace", description = "Time that the holder has; default 30s.")
  private Duration grace = Duration.ofSeconds(30);

  @Option(names = "--reason", description = "Text for the holder.")
  private String reason = "requested by an operator";

  @Option(names = "--token", description = "Token of the holder, as show prints it.")
  private long token;

  RecipesReleaseCommand(Context context, Clock clock) {
    super(context, clock);
  }

  @Override
  void inspect() {
    String name = onlyWord("recipes release needs the name of a lock, semaphore or election");
    Inspector inspector = inspector();
    Participant holder = holder(name, inspector.show(name));
    CompletableFuture<Void> stop = context().console().stopRequest();
    CompletableFuture<Boolean> released = inspector.askToRelease(holder, reason, grace);
    remark("Asked " + RecipeText.who(holder) + " to release " + name + "; waiting.");
    await(CompletableFuture.anyOf(released, stop));
    if (released.cancel(true)) {
      throw new Failure(
          Failure.ERROR, "interrupted; the request is withdrawn unless it was forced");
    }
    boolean wasInTime = await(released);
    JsonObject json = new JsonObject();
    json.add("holder", RecipeJson.of(holder));
    json.addProperty("forced", !wasInTime);
    print(json, text -> wasInTime ? "released\n" : "taken away after the grace period\n");
  }

  private Participant holder(String name, List<Recipe> recipes) {
    for (Recipe recipe : recipes) {
      Inspector.whyHoldersAreUnknown(recipe)
          .ifPresent(why -> {
            throw new Failure(Failure.ERROR, why);
          });
    }
    List<Participant> holders =
        recipes.stream()
            .flatMap(this::askable)
            .filter(one -> token == 0 || one.token() == token)
            .toList();
    if (holders.size() == 1) {
      return holders.get(0);
    }
    if (holders.isEmpty() && token != 0) {
      throw new Failure(Failure.ERROR, "no holder of " + name + " has the token " + token);
    }
    if (holders.isEmpty()
        && recipes.stream()
            .anyMatch(
                recipe -> !recipe.holders().isEmpty() && !recipe.id().shape().hasHandOvers())) {
      throw new Failure(Failure.ERROR, "queues, jobs and partitions cannot be asked to release");
    }
    boolean isUnclear = recipes.stream().anyMatch(recipe -> recipe.kinds().size() > 1);
    throw new Failure(
        Failure.ERROR,
        holders.isEmpty() && !isUnclear
            ? "nobody holds " + name
            : (holders.isEmpty()
                    ? "the keys do not tell whether " + name + " is a lock"
                    : name + " has several holders")
                + "; choose a row of \"recipes show\" with --token");
  }

  /** An operator who names a token knows that what could be a group is a lock or an election. */
  private Stream<Participant> askable(Recipe recipe) {
    if (!(recipe instanceof Recipe.Line || recipe instanceof Recipe.Once)
        || (token == 0 && recipe.kinds().contains(RecipeKind.GROUP))) {
      return Stream.empty();
    }
    return recipe.holders().isEmpty() && token != 0 && recipe.kinds().contains(RecipeKind.LOCK)
        ? recipe.participants().stream().limit(1)
        : recipe.holders().stream();
  }
}
