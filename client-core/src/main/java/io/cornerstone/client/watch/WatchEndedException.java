package io.cornerstone.client.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.CornerstoneException;

/** Signals to a subscriber that the watch has ended for a reason other than a close. */
public final class WatchEndedException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  private final transient WatchEnd end;

  /** Creates the exception for this reason. */
  public WatchEndedException(WatchEnd end) {
    super("the watch has ended: " + requireNonNull(end, "end"));
    this.end = end;
  }

  /** The reason. */
  public WatchEnd end() {
    return end;
  }
}
