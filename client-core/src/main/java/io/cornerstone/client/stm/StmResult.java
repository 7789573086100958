package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.txn.Compare;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a transaction.
 *
 * @param <T> the type of the body's result
 */
public sealed interface StmResult<T> {
  /** How often the body ran. */
  int attempts();

  /**
   * The result of the committed attempt. Empty if that is null, and also for {@link Contended},
   * which {@link #orElseThrow} does not hide.
   */
  Optional<T> value();

  /**
   * Returns the result of the committed attempt, which is null if the body's result was.
   *
   * @throws ContendedException if every attempt had a conflict
   */
  @CanIgnoreReturnValue
  default T orElseThrow() {
    if (this instanceof Committed<T> committed) {
      return committed.result();
    }
    throw new ContendedException((Contended<T>) this);
  }

  /** Whether the transaction took effect. */
  default boolean isCommitted() {
    return this instanceof Committed;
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

  /**
   * Every attempt had a conflict. Nothing was written.
   *
   * @param attempts how often the body ran
   * @param compares the conditions of the last attempt; empty if the revision of its reads was
   *     compacted
   */
  record Contended<T>(int attempts, List<Compare> compares) implements StmResult<T> {
    /** Checks the argument for null. */
    public Contended {
      requireNonNull(compares, "compares");
    }

    @Override
    public Optional<T> value() {
      return Optional.empty();
    }
  }
}
