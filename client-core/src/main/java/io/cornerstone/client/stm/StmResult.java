package io.cornerstone.client.stm;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;

/**
 * The outcome of a committed transaction. One whose every attempt had a conflict has no result, and
 * fails with {@link ContendedException}.
 *
 * @param <T> the type of the body's result
 */
public sealed interface StmResult<T> {
  /** How often the body ran. */
  int attempts();

  /** The result of the committed attempt; empty if that is null. */
  Optional<T> value();

  /** Returns the result of the committed attempt, which is null if the body's result was. */
  @CanIgnoreReturnValue
  default T orElseThrow() {
    return ((Committed<T>) this).result();
  }

  /** Always true, since a transaction that is not committed fails. */
  default boolean isCommitted() {
    return true;
  }

  /**
   * The transaction was committed.
   *
   * @param result the result of the body
   * @param revision the revision of the writes; for a transaction without writes, the revision of
   *     its reads, or 0 if there is none or several
   * @param attempts how often the body ran
   */
  record Committed<T>(T result, long revision, int attempts) implements StmResult<T> {
    @Override
    public Optional<T> value() {
      return Optional.ofNullable(result);
    }
  }
}
