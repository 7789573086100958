package io.cornerstone.client.kv;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.lease.LeaseId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options of a put. Immutable; start from {@link #DEFAULT}. */
public final class PutOptions {
  /** No lease, no previous version. */
  public static final PutOptions DEFAULT = new PutOptions(LeaseId.NONE, false, false, false);

  private final LeaseId lease;
  private final boolean prevKv;
  private final boolean ignoreValue;
  private final boolean ignoreLease;

  private PutOptions(LeaseId lease, boolean prevKv, boolean ignoreValue, boolean ignoreLease) {
    this.lease = requireNonNull(lease, "lease");
    this.prevKv = prevKv;
    this.ignoreValue = ignoreValue;
    this.ignoreLease = ignoreLease;
  }

  /**
   * Attaches the key to a lease: the key is deleted when the lease ends. The default, {@link
   * LeaseId#NONE}, detaches the key from its lease.
   */
  public PutOptions withLease(LeaseId lease) {
    return new PutOptions(lease, prevKv, ignoreValue, ignoreLease);
  }

  /** Returns the previous version of the key in {@link PutResult#prevKv()}. */
  public PutOptions withPrevKv() {
    return new PutOptions(lease, true, ignoreValue, ignoreLease);
  }

  /** Keeps the current value of the key. The value that is given to the put must be empty. */
  public PutOptions withIgnoreValue() {
    return new PutOptions(lease, prevKv, true, ignoreLease);
  }

  /** Keeps the current lease of the key. {@link #lease()} must be {@link LeaseId#NONE}. */
  public PutOptions withIgnoreLease() {
    return new PutOptions(lease, prevKv, ignoreValue, true);
  }

  /** The lease of the key, or {@link LeaseId#NONE}. */
  public LeaseId lease() {
    return lease;
  }

  /** Whether the previous version is returned. */
  public boolean prevKv() {
    return prevKv;
  }

  /** Whether the key keeps its value. */
  public boolean ignoreValue() {
    return ignoreValue;
  }

  /** Whether the key keeps its lease. */
  public boolean ignoreLease() {
    return ignoreLease;
  }

  private List<Object> settings() {
    return List.of(lease, prevKv, ignoreValue, ignoreLease);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PutOptions options && settings().equals(options.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "PutOptions" + settings();
  }
}
