package io.cornerstone.recipes.internal.coordinator;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a name can be used for, and which uses get in each other's way. Queues and sharded counters
 * have keys of their own, and readers write none, so these share a name with everything.
 */
public enum NameUse {
  LOCK("a lock", RecipeKind.LOCK),
  READ_WRITE_LOCK("a read-write lock", RecipeKind.READ_WRITE_LOCK),
  SEMAPHORE("a semaphore", RecipeKind.SEMAPHORE),
  ELECTION("an election", RecipeKind.ELECTION),
  JOB("a periodic job", RecipeKind.ELECTION),
  GROUP("a group", RecipeKind.GROUP),
  SERVICE("a service", RecipeKind.SERVICE),
  DOUBLE_BARRIER("a double barrier", RecipeKind.DOUBLE_BARRIER),

  /** Has keys of its own, so it would run beside a periodic job of the same name. */
  SCHEDULE("a scheduled job", RecipeKind.JOB),

  // These write the key that has the name itself.
  COUNTER("a counter", null),
  BARRIER("a barrier", null),
  TOPIC("a topic", null),
  EPHEMERAL_KEY("an ephemeral key", null);

  /** How two uses of one name get along. */
  enum Relation {
    INDEPENDENT(""),
    NOT_EXCLUSIVE("they do not exclude each other; use one kind of lock for it"),
    TAKES_PERMITS("the other kind takes permits, and may wait for them; give one another name"),
    /** Each takes the keys of the other for its own. */
    CONFLICT("they cannot share a name; give one of them another");

    final String problem;

    Relation(String problem) {
      this.problem = problem;
    }

    /** Whether a coordinator refuses the second use while it has the first. */
    boolean isRefused() {
      return this == NOT_EXCLUSIVE || this == CONFLICT;
    }
  }

  private final String title;
  private final @Nullable RecipeKind kind;

  NameUse(String title, @Nullable RecipeKind kind) {
    this.title = title;
    this.kind = kind;
  }

  /** Names a recipe of this use for the meters. It must be one that has keys under its name. */
  public Subject subject(String name) {
    return new Subject(requireNonNull(kind), name);
  }

  /**
   * Returns the use that a note stands for. The result is empty if the note is of the same kind as
   * this use, or of a recipe that has keys of its own.
   */
  Optional<NameUse> otherUseOf(Note note) {
    return Arrays.stream(values())
        .filter(use -> use.kind == note.kind() && use.kind != kind)
        .findFirst();
  }

  Relation relationTo(NameUse other) {
    if (this == other || (kind == null) != (other.kind == null)) {
      return Relation.INDEPENDENT;
    }
    Set<NameUse> pair = Set.of(this, other);
    if (pair.contains(SCHEDULE)) {
      return pair.contains(JOB) ? Relation.CONFLICT : Relation.INDEPENDENT;
    }
    if (pair.contains(READ_WRITE_LOCK)) {
      return pair.contains(LOCK) ? Relation.NOT_EXCLUSIVE : Relation.INDEPENDENT;
    }
    return pair.contains(SEMAPHORE) ? Relation.TAKES_PERMITS : Relation.CONFLICT;
  }

  String title() {
    return title;
  }
}
