package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.env.MemoryBudget;

/** Converts the flags for limits of requests and connections, and for warnings about slow ones. */
public final class LimitSettings {
  private static final long REQUEST_BYTES_LIMIT = (1 << 30) - 1;

  private LimitSettings() {}

  /** Caps a limit above the largest useful value, which is no limit in practice. */
  static LimitConfig of(FlagValues values) {
    return LimitConfig.DEFAULT
        .withRequestBytesMax(capped(values.get(MemberFlags.MAX_REQUEST_BYTES), REQUEST_BYTES_LIMIT))
        .withTxnOpsMax(Math.toIntExact(values.get(MemberFlags.MAX_TXN_OPS)))
        .withCallsPerConnectionMax(
            capped(values.get(MemberFlags.MAX_CONCURRENT_STREAMS), Integer.MAX_VALUE))
        .withClientPingIntervalMin(values.get(MemberFlags.GRPC_KEEPALIVE_MIN_TIME))
        .withPings(
            values.get(MemberFlags.GRPC_KEEPALIVE_INTERVAL),
            values.get(MemberFlags.GRPC_KEEPALIVE_TIMEOUT))
        .withMemoryBudgetBytes(memoryBudget(values.get(MemberFlags.MEMORY_BUDGET_BYTES)))
        .withSlowApplyThreshold(values.get(MonitoringFlags.WARNING_APPLY_DURATION))
        .withSlowCallThreshold(values.get(MonitoringFlags.WARNING_UNARY_REQUEST_DURATION));
  }

  /** The program has the heap to itself, so its default leaves only a quarter to the collector. */
  public static long memoryBudget(long flag) {
    return flag == 0 ? defaultBudget(Runtime.getRuntime().maxMemory()) : flag;
  }

  static long defaultBudget(long heapBytes) {
    return Math.max(MemoryBudget.BYTES_MIN, (heapBytes - MemoryBudget.PROGRAM_BYTES) / 4 * 3);
  }

  private static int capped(long value, long max) {
    return Math.toIntExact(Math.min(value, max));
  }
}
