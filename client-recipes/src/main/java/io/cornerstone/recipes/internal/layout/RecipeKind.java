package io.cornerstone.recipes.internal.layout;

import java.util.Arrays;
import java.util.Optional;

/** The recipes whose keys name a session. The labels are stored in notes and given to observers. */
public enum RecipeKind {
  LOCK("lock"),
  READ_WRITE_LOCK("read-write-lock"),
  SEMAPHORE("semaphore"),
  ELECTION("election"),
  GROUP("group"),
  SERVICE("service"),
  DOUBLE_BARRIER("double-barrier"),
  QUEUE("queue"),
  TIMERS("timers"),
  JOB("job"),
  PARTITIONS("partitions"),
  RATE_LIMITER("rate-limiter"),
  ONCE("once");

  private final String label;

  RecipeKind(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /** Empty for the label of a later version. */
  public static Optional<RecipeKind> of(String label) {
    return Arrays.stream(values()).filter(kind -> kind.label.equals(label)).findFirst();
  }
}
