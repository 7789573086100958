package io.cornerstone.client.kv;

import org.jspecify.annotations.Nullable;

/** Options of a delete. Immutable; start from {@link #DEFAULT}. */
public final class DeleteOptions {
  /** Returns the number of deleted keys only. */
  public static final DeleteOptions DEFAULT = new DeleteOptions(false);

  private final boolean prevKv;

  private DeleteOptions(boolean prevKv) {
    this.prevKv = prevKv;
  }

  /** Returns the deleted keys with their values in {@link DeleteResult#prevKvs()}. */
  public DeleteOptions withPrevKv() {
    return new DeleteOptions(true);
  }

  /** Whether the deleted keys are returned. */
  public boolean prevKv() {
    return prevKv;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DeleteOptions options && prevKv == options.prevKv;
  }

  @Override
  public int hashCode() {
    return Boolean.hashCode(prevKv);
  }

  @Override
  public String toString() {
    return "DeleteOptions[" + prevKv + "]";
  }
}
