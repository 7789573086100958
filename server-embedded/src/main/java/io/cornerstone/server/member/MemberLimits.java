package io.cornerstone.server.member;

import io.cornerstone.server.env.MemoryBudget;

/**
 * Limits for requests of clients.
 *
 * @param requestBytesMax maximum size of an encoded request
 * @param txnOpsMax maximum number of operations in a transaction
 * @param quotaBytes maximum size of the store; 0 or less for no limit
 * @param memory the memory that the member may use
 * @param compactsWhenFull whether history is compacted when the store or the index is full
 */
public record MemberLimits(
    int requestBytesMax,
    int txnOpsMax,
    long quotaBytes,
    MemoryBudget memory,
    boolean compactsWhenFull) {
  public static final MemberLimits DEFAULT = new MemberLimits(1_572_864, 128, 2L << 30);

  /** For a member that compacts when it is full. */
  public MemberLimits(int requestBytesMax, int txnOpsMax, long quotaBytes, MemoryBudget memory) {
    this(requestBytesMax, txnOpsMax, quotaBytes, memory, true);
  }

  /** With the default memory budget. */
  public MemberLimits(int requestBytesMax, int txnOpsMax, long quotaBytes) {
    this(requestBytesMax, txnOpsMax, quotaBytes, MemoryBudget.ofHeap());
  }

  /** Returns whether a store of this size has room for {@code cost} more bytes. */
  public boolean fitsQuota(long storeBytes, long cost) {
    return quotaBytes <= 0 || storeBytes + cost < quotaBytes;
  }

  /** Names the quota and the remedies, for a message. */
  public String describeFullStore(long storeBytes) {
    return ("a write does not fit into quota-backend-bytes=%s, of which the store takes %s;"
            + " delete, compact and defragment, or raise the quota")
        .formatted(quotaBytes, storeBytes);
  }
}
