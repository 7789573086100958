package io.cornerstone.cli.inspect;

import io.cornerstone.client.KeyRange;
import java.util.Locale;

/**
 * Identifies a recipe by what its keys alone tell. One name can have a recipe of each shape.
 *
 * @param name as the application gave it to the recipe
 */
public record RecipeId(Shape shape, String name) {
  /** How the keys are laid out. */
  public enum Shape {
    /** {@code <name>/<lease>-<number>}: a lock, semaphore, election, group, service or barrier. */
    LINE,
    /** {@code <name>/read/…} and {@code <name>/write/…}. */
    READ_WRITE,
    /** {@code <name>/ready/…} and the other keys of a queue. */
    QUEUE,
    /** The one key {@code <name>}: a lock of ShedLock. */
    TIMED;

    /** The name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Contains all keys of the recipe, and maybe others. */
  public KeyRange range() {
    return shape == Shape.TIMED ? KeyRange.single(name) : KeyRange.between(name + "!", name + "0");
  }
}
