package io.cornerstone.server.sim;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A failed simulation run: the violated condition, the command that replays the seed, and the last
 * events.
 */
final class SimFailure extends AssertionError {
  private static final long serialVersionUID = 1;

  SimFailure(long seed, String what, List<String> trace, @Nullable Throwable cause) {
    super(
        what
            + "\nseed "
            + seed
            + "; replay with: mvn -q -ntp test -Dquick -pl server-embedded -am"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dtest=ClusterSimulationTest"
            + " -Dcornerstone.seed="
            + seed
            + "\nlast events:\n  "
            + String.join("\n  ", trace),
        cause);
  }
}
