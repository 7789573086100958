package io.cornerstone.testkit.host;

import java.util.Collection;
import java.util.function.Consumer;

/** Cleans up several things, of which one may fail. */
public final class Cleanup {
  private Cleanup() {}

  /** Performs an action on all, also if it fails for one. Then throws the first failure. */
  public static <T> void forAll(Collection<? extends T> things, Consumer<T> action) {
    RuntimeException first = null;
    for (T thing : things) {
      try {
        action.accept(thing);
      } catch (RuntimeException e) {
        first = first == null ? e : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }
}
