package io.cornerstone.testkit.cluster;

import java.util.function.BooleanSupplier;

/**
 * A condition for {@link TestCluster#await(String, ThrowingCondition)} that may throw a checked
 * exception, as the blocking calls of a coordinator do. An exception ends the wait.
 */
@FunctionalInterface
public interface ThrowingCondition extends BooleanSupplier {
  /** Returns whether the condition holds. */
  boolean isMet() throws Exception;

  /**
   * Calls {@link #isMet}.
   *
   * @throws IllegalStateException with a checked exception as its cause. An interrupt stays set.
   */
  @Override
  @SuppressWarnings("FunctionalInterfaceMethodChanged") // It only wraps what it cannot throw.
  default boolean getAsBoolean() {
    try {
      return isMet();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException("the condition has thrown " + e, e);
    }
  }
}
