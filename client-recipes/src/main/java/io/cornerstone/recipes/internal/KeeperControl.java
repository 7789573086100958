package io.cornerstone.recipes.internal;

import io.cornerstone.internal.environment.Environment;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the sessions of one keeper, and the recipes on them, have in common. Thread-safe. */
public final class KeeperControl {
  private final SharedStates states;
  private volatile @Nullable Describer describer;

  public KeeperControl(Environment environment) {
    this.states = new SharedStates(environment);
  }

  /** The control of a session keeper. */
  public static KeeperControl of(Controlled<KeeperControl> keeper) {
    return keeper.control();
  }

  public SharedStates states() {
    return states;
  }

  /** Makes the sessions write {@linkplain Note notes} from now on. */
  public void describeAs(Identity identity) {
    describer = new Describer(identity);
  }

  Optional<Describer> describer() {
    return Optional.ofNullable(describer);
  }
}
