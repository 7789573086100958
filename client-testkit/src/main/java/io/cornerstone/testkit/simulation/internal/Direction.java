package io.cornerstone.testkit.simulation.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * One direction of a connection. Frames arrive in order. They wait while the direction is cut or
 * the receiver is paused, since TCP sends them again.
 */
final class Direction {
  private final ClientNetwork network;
  private final String from;
  private final String to;
  private final LongSupplier pausedUntil;
  private final Deque<Runnable> arrived = new ArrayDeque<>();
  private long lastNanos;
  private boolean isDelivering;

  /**
   * @param pausedUntil when the receiver continues; in the past if it runs
   */
  Direction(ClientNetwork network, String from, String to, LongSupplier pausedUntil) {
    this.network = network;
    this.from = from;
    this.to = to;
    this.pausedUntil = pausedUntil;
  }

  void send(Runnable frame) {
    lastNanos = Math.max(lastNanos, network.events().now() + network.delayNanos(from, to));
    network
        .events()
        .at(
            lastNanos,
            () -> {
              arrived.add(frame);
              deliver();
            });
  }

  /** Delivers the frames that have arrived, if possible now. */
  void deliver() {
    if (isDelivering) {
      return; // A frame has caused this call; the loop below continues.
    }
    isDelivering = true;
    try {
      while (!arrived.isEmpty() && !network.isCut(from, to)) {
        final long paused = pausedUntil.getAsLong();
        if (paused > network.events().now()) {
          network.events().at(paused, this::deliver);
          return;
        }
        arrived.remove().run();
      }
    } finally {
      isDelivering = false;
    }
  }
}
