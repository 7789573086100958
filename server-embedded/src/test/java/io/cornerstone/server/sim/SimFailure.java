package io.cornerstone.server.sim;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A failed simulation run: the violated condition, the option that replays the seed, and the last
 * events.
 */
final class SimFailure extends AssertionError {
  private static final long serialVersionUID = 1;

  SimFailure(long seed, String what, List<String> trace, @Nullable Throwable cause) {
    super(
        what
            + "\nseed "
            + seed
            + "; replay this test with -Dcornerstone.seed="
            + seed
            + "\nlast events:\n  "
            + String.join("\n  ", trace),
        cause);
  }
}
