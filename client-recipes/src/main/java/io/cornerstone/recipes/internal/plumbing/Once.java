package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.Set;

/** Tells the first occurrence of something, such as a warning, in bounded memory. Thread-safe. */
public final class Once {
  private final int limit;

  @GuardedBy("this")
  private final Set<Integer> seen = new HashSet<>(); // Hash codes, because names can be long.

  /**
   * @param limit after so many different values, none counts as the first
   */
  public Once(int limit) {
    this.limit = limit;
  }

  /** Lets the next occurrence count as the first. */
  public synchronized void forget(String value) {
    seen.remove(value.hashCode());
  }

  public synchronized boolean isFirst(String value) {
    return seen.size() < limit && seen.add(value.hashCode());
  }
}
