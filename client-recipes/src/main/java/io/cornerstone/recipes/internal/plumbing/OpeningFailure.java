package io.cornerstone.recipes.internal.plumbing;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Why a session keeper's last attempt to open a session failed. It is attached to the keeper. */
public final class OpeningFailure {
  private volatile @Nullable Throwable last;

  /** Sets the failure; null once a session is open. */
  public void set(@Nullable Throwable failure) {
    last = failure;
  }

  public Optional<Throwable> get() {
    return Optional.ofNullable(last);
  }
}
