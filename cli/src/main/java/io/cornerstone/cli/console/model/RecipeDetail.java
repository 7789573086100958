package io.cornerstone.cli.console.model;

import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Participant;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.cli.inspect.Timeline;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One recipe, and its hand-overs after a revision.
 *
 * @param recipe empty while it has no keys
 */
public record RecipeDetail(
    Optional<Recipe> recipe, long revision, List<Timeline.HandOver> handOvers) {
  private static final Duration GRACE_MAX = Duration.ofHours(1);
  private static final long FAILURE_WAIT_MILLIS = 1000;

  /**
   * Reads a recipe, and follows it from now on.
   *
   * @param after the revision of the page's last read; 0 for its first
   */
  public static RecipeDetail read(Viewer viewer, RecipeId id, long after) {
    Inspector inspector = new Inspector(viewer.client(), viewer.clock());
    if (!id.shape().hasHandOvers()) {
      return new RecipeDetail(inspector.show(id), 0, List.of());
    }
    Timelines.State state = viewer.follow(id, () -> inspector.timeline(id, viewer.deletions(id)));
    if (state.line().filter(line -> line.kinds().contains(RecipeKind.SERVICE)).isPresent()) {
      // A timeline does not see the instances that other tools add.
      return new RecipeDetail(inspector.show(id), state.revision(), List.of());
    }
    return new RecipeDetail(
        state.line().map(Recipe.class::cast),
        state.revision(),
        state.handOvers().stream().filter(one -> after > 0 && one.revision() > after).toList());
  }

  /**
   * Asks a holder to release. The request continues in the background, unless it fails at once.
   * Returns false if the token no longer holds the recipe, or has been asked already.
   */
  public static boolean askToRelease(
      Viewer viewer, RecipeId id, long token, String reason, Duration grace) {
    if (grace.isZero() || grace.compareTo(GRACE_MAX) > 0) {
      throw new IllegalArgumentException("The grace period must be from 1 second to 1 hour.");
    }
    Inspector inspector = new Inspector(viewer.client());
    Optional<Recipe> found = inspector.show(id);
    found
        .flatMap(Inspector::whyHoldersAreUnknown)
        .ifPresent(why -> {
          throw new IllegalArgumentException(why + ".");
        });
    Optional<Participant> holder =
        found.stream()
            .flatMap(recipe -> recipe.holders().stream())
            .filter(one -> one.token() == token && one.releaseRequest().isEmpty())
            .findFirst();
    holder.ifPresent(one ->
        inspector
            .askToRelease(one, reason, grace)
            .copy()
            .completeOnTimeout(false, FAILURE_WAIT_MILLIS, TimeUnit.MILLISECONDS)
            .join());
    return holder.isPresent();
  }
}
