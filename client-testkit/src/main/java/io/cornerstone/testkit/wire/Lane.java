package io.cornerstone.testkit.wire;

import io.cornerstone.internal.environment.TimeLimits;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One direction between two parties. Several faults can affect it at the same time. Thread-safe.
 */
public final class Lane {
  private final List<Effect> effects = new CopyOnWriteArrayList<>();
  private final Set<Closeable> connections = ConcurrentHashMap.newKeySet();

  /** Adds an effect. */
  public void begin(Effect effect) {
    effects.add(effect);
    if (effect.kind() == Effect.Kind.CUT || effect.kind() == Effect.Kind.HANG) {
      closeConnections();
    }
  }

  /** Removes an effect. The end of a drop closes the connections, as bytes are missing in them. */
  public synchronized void end(Effect effect) {
    if (effect.kind() == Effect.Kind.DROP) {
      closeConnections(); // First, so that nothing passes in between.
    }
    effects.remove(effect);
  }

  /** Replaces all effects; open connections remain. */
  public void set(Effect only) {
    effects.add(only); // First, so that nothing passes in between.
    effects.removeIf(effect -> effect != only);
  }

  /** Removes all effects; open connections remain. */
  public void clear() {
    effects.clear();
  }

  /** Returns whether no fault affects the lane. */
  public boolean isClear() {
    return effects.isEmpty();
  }

  /** Returns whether an effect of this kind is present. */
  public boolean has(Effect.Kind kind) {
    return effects.stream().anyMatch(effect -> effect.kind() == kind);
  }

  /** Returns whether no connection can be opened. */
  public boolean isDown() {
    return has(Effect.Kind.CUT) || has(Effect.Kind.HANG);
  }

  /** Returns the sum of all delays. */
  public long delayNanos() {
    return effects.stream()
        .mapToLong(effect -> TimeLimits.nanos(effect.delay()))
        .reduce(0, (sum, nanos) -> TimeLimits.nanos(sum + nanos));
  }

  /** Returns whether messages are discarded, or delayed for ever. */
  public boolean deliversNothing() {
    return has(Effect.Kind.DROP) || delayNanos() == TimeLimits.NANOS_MAX;
  }

  /** Decides by chance whether the next message is lost. */
  public boolean losesNext() {
    return effects.stream()
        .anyMatch(effect ->
            effect.kind() == Effect.Kind.LOSE
                && ThreadLocalRandom.current().nextDouble() < effect.share());
  }

  /**
   * Adds a connection. Synchronized with {@link #end}; otherwise a connection added while a drop
   * ends could lose bytes and stay open.
   */
  synchronized void add(Closeable connection) throws IOException {
    connections.add(connection);
    if (isDown()) { // Checked last, since the cut may begin at any time.
      connection.close();
    }
  }

  void remove(Closeable connection) {
    connections.remove(connection);
  }

  private void closeConnections() {
    for (Closeable connection : connections) {
      try {
        connection.close();
      } catch (IOException e) {
        // It is closed already.
      }
    }
  }
}
