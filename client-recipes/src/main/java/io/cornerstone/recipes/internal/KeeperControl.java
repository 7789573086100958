package io.cornerstone.recipes.internal;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the sessions of one keeper, and the recipes on them, have in common. Thread-safe. */
public final class KeeperControl {
  private volatile @Nullable Describer describer;

  /** The control of a session keeper. */
  public static KeeperControl of(Controlled<KeeperControl> keeper) {
    return keeper.control();
  }

  /** Makes the sessions write {@linkplain Note notes} from now on. */
  public void describeAs(Identity identity) {
    describer = new Describer(identity);
  }

  Optional<Describer> describer() {
    return Optional.ofNullable(describer);
  }
}
