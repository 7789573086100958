package io.cornerstone.client.cache;

import static java.util.Objects.requireNonNull;

/** The state of a cache. */
public sealed interface CacheState {
  /** The cache is being filled and has no content yet. */
  record Starting() implements CacheState {}

  /** The cache is filled and receives changes. */
  record Current() implements CacheState {}

  /**
   * The cache does not receive changes at the moment: the connection is lost, or the cache is being
   * filled again. Local reads return the old content.
   *
   * @param sinceRevision the revision of the old content
   * @param cause the reason
   */
  record Stale(long sinceRevision, Throwable cause) implements CacheState {
    /** Checks the argument for null. */
    public Stale {
      requireNonNull(cause, "cause");
    }
  }

  /**
   * The cache has failed: for example, the server refused its requests, or the codec ran out of
   * memory. Reads fail. Any other {@link Error} of the codec only makes that value undecodable.
   *
   * @param cause the reason
   */
  record Failed(Throwable cause) implements CacheState {
    /** Checks the argument for null. */
    public Failed {
      requireNonNull(cause, "cause");
    }
  }

  /** The cache or its client was closed. Reads fail. */
  record Closed() implements CacheState {}

  /** Whether this is the last state of the cache. */
  default boolean isFinal() {
    return this instanceof Failed || this instanceof Closed;
  }
}
