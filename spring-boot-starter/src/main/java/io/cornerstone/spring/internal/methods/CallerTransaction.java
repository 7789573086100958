package io.cornerstone.spring.internal.methods;

import java.util.function.Supplier;

/** The transaction of the caller, as one annotated method sees it. */
interface CallerTransaction {
  /** For a method that never joins, and for applications without Spring's transactions. */
  CallerTransaction NONE = (call, retain) -> {};

  /**
   * If the method joins a transaction on this thread, lets the hold last until that has ended, and
   * rolls it back if the hold is lost before the commit.
   *
   * @param retain keeps the hold, and returns what gives it up
   */
  void join(HeldCall call, Supplier<Runnable> retain);
}
