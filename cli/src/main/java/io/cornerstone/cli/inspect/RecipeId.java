package io.cornerstone.cli.inspect;

import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.internal.layout.JobKeys;
import java.util.Locale;

/**
 * Identifies a recipe by what its keys alone tell. One name can have a recipe of each shape.
 *
 * @param name as the application gave it to the recipe, after its key prefix
 * @param keyPrefix the start of the name that is the key prefix; known for jobs only
 */
public record RecipeId(Shape shape, String name, String keyPrefix) {
  /** Throws {@link IllegalArgumentException} unless the name starts with the key prefix. */
  public RecipeId {
    if (!name.startsWith(keyPrefix)) {
      throw new IllegalArgumentException(name + " does not start with its key prefix " + keyPrefix);
    }
  }

  public RecipeId(Shape shape, String name) {
    this(shape, name, "");
  }

  static RecipeId of(JobKeys job) {
    return new RecipeId(Shape.JOB, job.prefix() + job.name(), job.prefix());
  }

  JobKeys jobKeys() {
    return new JobKeys(keyPrefix, name.substring(keyPrefix.length()));
  }

  /** How the keys are laid out. */
  public enum Shape {
    /** {@code <name>/<lease>-<number>}: a lock, semaphore, election, group, service or barrier. */
    LINE,
    /** {@code <name>/read/…} and {@code <name>/write/…}. */
    READ_WRITE,
    /** {@code <name>/ready/…} and the other keys of a queue. */
    QUEUE,
    /** {@code <name>!timers/…}. */
    TIMERS,
    /** The one key {@code <name>}: a lock of ShedLock. */
    TIMED,
    /** See {@link JobKeys}. */
    JOB,
    /** {@code <name>!partitions/…}. */
    PARTITIONS,
    /** The one key {@code <name>!limiter}. */
    LIMITER,
    /** The key {@code <name>!once}, and the lock of that name. */
    ONCE;

    /** Whether a {@link Timeline} can follow it. */
    public boolean hasHandOvers() {
      return this == LINE || this == READ_WRITE || this == TIMED;
    }

    /** The name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Contains all keys of the recipe but a job's history, and maybe others. */
  public KeyRange range() {
    return switch (shape) {
      case TIMED -> KeyRange.single(name);
      case JOB -> jobKeys().live();
      default -> KeyRange.between(name + "!", name + "0");
    };
  }
}
