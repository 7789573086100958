package io.cornerstone.internal.environment;

import io.cornerstone.client.Client;

/**
 * The progress of the writes that wait inside a client. The default timeout of a call does not pass
 * while they move on, and a limit that a recipe derives from it must not pass either.
 */
@FunctionalInterface
public interface CallBacklog {
  /** For a limit that nothing extends. */
  CallBacklog NONE = () -> Long.MAX_VALUE;

  /** For a client of another implementation, this is {@link #NONE}. */
  static CallBacklog of(Client client) {
    return client instanceof CallBacklog own ? own : NONE;
  }

  /**
   * The time since the cluster has last answered a write for whose place another one waited; {@link
   * Long#MAX_VALUE} if it never has.
   */
  long nanosSinceProgress();
}
