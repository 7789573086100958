package io.cornerstone.recipes.internal.work;

import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.layout.RecipeKind;

/**
 * Names a piece of work for interceptors, threads and the log.
 *
 * @param part is, for example, the number of a partition. It is empty if the recipe has no parts
 * @param itemId names the item that the work handles. It is empty for other work
 */
public record WorkId(Kind kind, String name, String part, int attempt, String itemId) {
  /** The kinds of work. Their labels are API, because interceptors get them. */
  public enum Kind {
    JOB("job", RecipeKind.JOB),
    PERIODIC_JOB("periodic-job", RecipeKind.JOB),
    QUEUE("queue", RecipeKind.QUEUE),
    TIMER("timer", RecipeKind.TIMERS),
    PARTITION("partition", RecipeKind.PARTITIONS),
    LEADER("leader", RecipeKind.ELECTION),
    ONCE("once", RecipeKind.ONCE);

    private final String label;
    private final RecipeKind recipe;

    Kind(String label, RecipeKind recipe) {
      this.label = label;
      this.recipe = recipe;
    }

    /** Returns the kind under which the meters count this work. */
    RecipeKind recipe() {
      return recipe;
    }

    String label() {
      return label;
    }
  }

  public WorkId(Kind kind, String name, int attempt) {
    this(kind, name, "", attempt);
  }

  public WorkId(Kind kind, String name, String part, int attempt) {
    this(kind, name, part, attempt, "");
  }

  public static WorkId ofItem(String queue, String itemId, int attempt) {
    return new WorkId(Kind.QUEUE, queue, "", attempt, itemId);
  }

  /** It is escaped, since logs print it. */
  String threadName() {
    return Printable.of(
        "cornerstone-" + kind.label + "-" + name + (part.isEmpty() ? "" : "-" + part));
  }

  @Override
  public String toString() {
    return kind.label + " " + name + (part.isEmpty() ? "" : " " + part);
  }
}
