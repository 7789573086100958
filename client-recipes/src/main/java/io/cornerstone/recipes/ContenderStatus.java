package io.cornerstone.recipes;

import java.util.Optional;

/**
 * A request that holds a lock or permits, or waits for them, as the cluster has stored it. It can
 * be out of date at once, so use it for display, and never in place of a {@link Hold}.
 *
 * <p>A request for several names counts as the holder of each name at whose front it stands, also
 * while it waits for another name.
 *
 * @param isHolder whether it holds; otherwise it waits
 * @param fencingToken the {@linkplain Hold#fencingToken token} that it has or will have
 * @param permits how many permits of a semaphore it has or wants; 1 for a lock
 * @param side its side of a read-write lock; empty for other recipes
 * @param instanceName the {@linkplain CoordinatorOptions#withInstanceName name of its instance};
 *     empty if it has stored none, as {@code etcdctl lock} does, or if this client may not read the
 *     keys under {@code <name>!about/}
 */
public record ContenderStatus(
    boolean isHolder,
    long fencingToken,
    int permits,
    Optional<Side> side,
    Optional<String> instanceName) {

  /** A side of a read-write lock. */
  public enum Side {
    /** A reader, or a writer that has become one. */
    READ,
    /** A writer. */
    WRITE
  }
}
