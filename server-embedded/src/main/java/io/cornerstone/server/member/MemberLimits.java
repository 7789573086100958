package io.cornerstone.server.member;

import io.cornerstone.server.env.MemoryBudget;

/**
 * Limits for requests of clients.
 *
 * @param requestBytesMax maximum size of an encoded request
 * @param txnOpsMax maximum number of operations in a transaction
 * @param quotaBytes maximum size of the store; 0 or less for no limit
 * @param memory the memory that the member may use
 */
public record MemberLimits(
    int requestBytesMax, int txnOpsMax, long quotaBytes, MemoryBudget memory) {
  public static final MemberLimits DEFAULT = new MemberLimits(1_572_864, 128, 2L << 30);

  /** With the default memory budget. */
  public MemberLimits(int requestBytesMax, int txnOpsMax, long quotaBytes) {
    this(requestBytesMax, txnOpsMax, quotaBytes, MemoryBudget.ofHeap());
  }
}
