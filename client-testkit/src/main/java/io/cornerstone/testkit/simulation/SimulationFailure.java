package io.cornerstone.testkit.simulation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The failure of one seed. Its message has the seed, how to repeat it, and the last events. */
public final class SimulationFailure extends AssertionError {
  private static final long serialVersionUID = 1;

  private final long seed;

  SimulationFailure(long seed, String what, List<String> events, @Nullable Throwable cause) {
    super(
        what
            + "\nseed "
            + seed
            + "; repeat it with -Dcornerstone.seed="
            + seed
            + ", and add -Dcornerstone.events to print every call"
            + "\nlast events:\n  "
            + String.join("\n  ", events),
        cause);
    this.seed = seed;
  }

  /** The seed that fails. */
  public long seed() {
    return seed;
  }
}
