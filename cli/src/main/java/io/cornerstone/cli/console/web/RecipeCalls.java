package io.cornerstone.cli.console.web;

import com.google.gson.JsonObject;
import io.cornerstone.cli.console.model.KeyText;
import io.cornerstone.cli.console.model.LeaseDetail;
import io.cornerstone.cli.console.model.RecipeDetail;
import io.cornerstone.cli.console.model.RecipeLists;
import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.cli.inspect.DeadItems;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.JobAction;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.cli.inspect.Search;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls about recipes and sessions. Their JSON is that of {@code ctl recipes}. */
final class RecipeCalls {
  private static final int LISTED_PARTICIPANTS_MAX = 4;
  private static final int PARTICIPANTS_MAX = 200;
  private static final int LETTERS_PER_PAGE = 25;

  private record Detail(Optional<JsonObject> recipe, long revision, List<JsonObject> handOvers) {}

  private record Found(Optional<JsonObject> session, Optional<LeaseDetail> lease) {}

  private RecipeCalls() {}

  static Object recipes(Viewer viewer, Request request) {
    List<String> kinds = List.of(request.required("kinds").split(",", -1));
    boolean wantsProblems = !request.text("problems").isEmpty();
    Page<Recipe> page =
        new RecipeLists(viewer, request.text("prefix"))
            .recipes(
                recipe ->
                    recipe.kinds().stream().anyMatch(kind -> kinds.contains(kind.label()))
                        && (!wantsProblems || recipe.needsAttention()),
                request.text("from"),
                new Search(
                    !request.text("thorough").isEmpty(),
                    kinds.equals(List.of(RecipeKind.JOB.label()))));
    return RecipeJson.of(page, recipe -> json(viewer, recipe, LISTED_PARTICIPANTS_MAX));
  }

  static Object recipe(Viewer viewer, Request request) {
    RecipeDetail detail = RecipeDetail.read(viewer, id(request), request.number("after"));
    return new Detail(
        detail.recipe().map(recipe -> json(viewer, recipe, PARTICIPANTS_MAX)),
        detail.revision(),
        detail.handOvers().stream().map(RecipeJson::of).toList());
  }

  private static JsonObject json(Viewer viewer, Recipe recipe, int participantsMax) {
    JsonObject json = RecipeJson.of(recipe, participantsMax);
    json.addProperty("keys", KeyText.format(recipe.id().range().key())); // Where its keys start.
    if (recipe instanceof Recipe.Line line) {
      line.lowerPermitsOfWaiters().ifPresent(lower -> json.addProperty("permits", lower));
    }
    if (recipe instanceof Recipe.Queue) {
      viewer.rates(recipe.id()).ifPresent(rates -> json.add("rates", RecipeJson.of(rates)));
    }
    return json;
  }

  static Object sessions(Viewer viewer, Request request) {
    return RecipeJson.of(
        new RecipeLists(viewer, "").sessions(request.text("from")), RecipeJson::of);
  }

  static Object session(Viewer viewer, Request request) {
    LeaseId id = Inspector.leaseId(request.text("id"));
    Optional<JsonObject> session = new RecipeLists(viewer, "").session(id).map(RecipeJson::of);
    return new Found(session, session.isEmpty() ? LeaseDetail.read(viewer, id) : Optional.empty());
  }

  static Object deadLetters(Viewer viewer, Request request) {
    return RecipeJson.of(
        letters(viewer, request).list(request.text("from"), LETTERS_PER_PAGE), RecipeJson::of);
  }

  static boolean retry(Viewer viewer, Request request) {
    return letters(viewer, request).retry(request.required("item"));
  }

  static boolean retryAll(Viewer viewer, Request request) {
    return letters(viewer, request).retryFirst(request.number("count")) > 0;
  }

  static boolean drop(Viewer viewer, Request request) {
    return letters(viewer, request).drop(request.required("item"));
  }

  static boolean release(Viewer viewer, Request request) {
    Duration grace = Duration.ofSeconds(request.number("graceSeconds"));
    return RecipeDetail.askToRelease(
        viewer, id(request), request.number("token"), request.text("reason"), grace);
  }

  static boolean change(JobAction action, Viewer viewer, Request request) {
    String name = Arguments.requireName(request.required("name"));
    if (action.isForRun()) {
      request.required("runToken");
    }
    return action.apply(
        viewer.client(),
        new RecipeId(RecipeId.Shape.JOB, name, request.text("keyPrefix")),
        request.number("runToken"));
  }

  private static DeadItems letters(Viewer viewer, Request request) {
    return new Inspector(viewer.client()).deadLetters(request.required("name"));
  }

  private static RecipeId id(Request request) {
    RecipeId.Shape shape =
        Stream.of(RecipeId.Shape.values())
            .filter(one -> one.label().equals(request.text("shape")))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("This is not a shape of a recipe."));
    return new RecipeId(
        shape, Arguments.requireName(request.required("name")), request.text("keyPrefix"));
  }
}
