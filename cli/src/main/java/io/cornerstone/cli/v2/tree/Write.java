package io.cornerstone.cli.v2.tree;

import java.util.Set;

/**
 * A request to change the tree.
 *
 * @param expiresMillis the new end of the TTL; for an expiry, the end that has passed
 * @param prevValue the required value; empty for any
 * @param prevIndex the required modifiedIndex; 0 for any
 */
public record Write(
    Action action,
    String path,
    String value,
    long expiresMillis,
    String prevValue,
    long prevIndex,
    Set<Option> options) {
  /** The switches of a request. */
  public enum Option {
    DIRECTORY,
    RECURSIVE,
    /** The path is a directory, and the index becomes the name of the new node. */
    IN_ORDER,
    REFRESH
  }

  boolean has(Option option) {
    return options.contains(option);
  }
}
