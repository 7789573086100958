package io.cornerstone.server.autopilot;

/**
 * The orderly stop of an instance.
 *
 * <pre>
 * staying → leaving  it is closed
 * leaving → left     the leader lets it go, no leader can come, or the time is up
 * </pre>
 */
final class Departure {
  private enum Stage {
    STAYING,
    LEAVING,
    LEFT
  }

  private final Timing timing;
  private Stage stage = Stage.STAYING;
  private long since;

  Departure(Timing timing) {
    this.timing = timing;
  }

  void begin(long now) {
    stage = Stage.LEAVING;
    since = now;
  }

  boolean hasBegun() {
    return stage != Stage.STAYING;
  }

  boolean hasEnded() {
    return stage == Stage.LEFT;
  }

  /** Ends a departure that has begun. */
  void end() {
    if (hasBegun()) {
      stage = Stage.LEFT;
    }
  }

  /**
   * Ends a departure that has waited long enough.
   *
   * @param isNeeded whether the instance may have a vote that a leader could still pass on
   */
  void tick(boolean isNeeded, long now) {
    if (now - since > (isNeeded ? timing.leave() : 3 * timing.tick())) {
      end();
    }
  }
}
