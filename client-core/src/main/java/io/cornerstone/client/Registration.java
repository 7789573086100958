package io.cornerstone.client;

/**
 * A registered listener or observer. Closing it removes the listener.
 *
 * <pre>{@code
 * Registration following = coordinator.onLeaderChange("scheduler", leader -> route(leader));
 * following.close();
 * }</pre>
 */
@FunctionalInterface
public interface Registration extends AutoCloseable {
  /**
   * Removes the listener. Calls that are already queued may still arrive. Does nothing when
   * repeated.
   */
  @Override
  void close();
}
