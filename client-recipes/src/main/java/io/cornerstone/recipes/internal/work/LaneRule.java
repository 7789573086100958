package io.cornerstone.recipes.internal.work;

import java.time.Duration;

/**
 * Decides which lane of a worker gets a handler, waits or rests. {@link Lanes} carries that out.
 * Pure.
 *
 * <p>A prefetch gives a worker more lanes than handlers. Its <i>window</i> says how many of the
 * further lanes may take items. The window begins at zero, and grows whenever a quick handler finds
 * no item waiting. It closes when a handler is slow. Without a prefetch, each lane has a handler,
 * and none waits or rests.
 */
final class LaneRule {
  /** An item waits at most this long for a handler. A handler is quick if it needs less. */
  static final Duration WAIT_MAX = Duration.ofSeconds(1);

  /**
   * The state of a worker.
   *
   * @param handlers how many may run at the same time
   * @param running how many of them do
   * @param waiting the items that wait for a handler
   * @param active the lanes that take or have an item
   * @param window from 0 to the prefetch
   */
  record Load(int handlers, int running, int waiting, int active, int window, int prefetch) {
    /** The active lanes that should rest. If it is negative, that many others should wake. */
    int surplus() {
      return active - handlers - window;
    }
  }

  /** What becomes of a taken item. */
  enum Step {
    START,
    WAIT,

    /** The item returns to the queue, and its delivery does not count. The window closes. */
    RETURN
  }

  private LaneRule() {}

  /**
   * @param waited the time since the item was taken
   */
  static Step withItem(Load load, Duration waited) {
    if (load.prefetch() > 0 && !isShort(waited)) {
      return Step.RETURN;
    }
    return load.running() < load.handlers() ? Step.START : Step.WAIT;
  }

  /** Whether an active lane takes a further item. Otherwise it rests. */
  static boolean takes(Load load) {
    return load.surplus() <= 0;
  }

  /** Returns the window after the end of a handler that has run for this time. */
  static int windowAfter(Load load, Duration ran) {
    if (!isShort(ran)) {
      return 0;
    } else if (load.waiting() > 0) {
      return load.window(); // The handlers are the limit, so more items would only wait longer.
    }
    return Math.min(load.prefetch(), load.window() + 1);
  }

  private static boolean isShort(Duration time) {
    return time.compareTo(WAIT_MAX) < 0;
  }
}
