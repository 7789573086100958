package io.cornerstone.server;

import io.cornerstone.server.env.MemoryBudget;
import java.time.Duration;

/**
 * Limits for the requests and connections of clients, the memory budget, and the durations above
 * which the server logs a warning.
 *
 * <p>Immutable. Start from {@link #DEFAULT}; the {@code with} methods return a changed copy. They
 * throw an {@link IllegalArgumentException} if a value is outside its limits.
 */
public final class LimitConfig {
  private static final int REQUEST_BYTES_LIMIT = (1 << 30) - 1;

  /** etcd's limits. */
  public static final LimitConfig DEFAULT =
      new LimitConfig(
          1_572_864,
          128,
          Integer.MAX_VALUE,
          Duration.ofSeconds(5),
          Duration.ofHours(2),
          Duration.ofSeconds(20),
          Duration.ofMillis(300),
          Duration.ofMillis(100),
          0);

  private final int requestBytesMax;
  private final int txnOpsMax;
  private final int callsPerConnectionMax;
  private final Duration clientPingIntervalMin;
  private final Duration pingInterval;
  private final Duration pingTimeout;
  private final Duration slowCallThreshold;
  private final Duration slowApplyThreshold;
  private final long memoryBudgetBytes;

  private LimitConfig(
      int requestBytesMax,
      int txnOpsMax,
      int callsPerConnectionMax,
      Duration clientPingIntervalMin,
      Duration pingInterval,
      Duration pingTimeout,
      Duration slowCallThreshold,
      Duration slowApplyThreshold,
      long memoryBudgetBytes) {
    this.requestBytesMax = Check.range("requestBytesMax", 1, REQUEST_BYTES_LIMIT, requestBytesMax);
    this.txnOpsMax = Check.range("txnOpsMax", 1, Integer.MAX_VALUE, txnOpsMax);
    this.callsPerConnectionMax =
        Check.range("callsPerConnectionMax", 1, Integer.MAX_VALUE, callsPerConnectionMax);
    this.clientPingIntervalMin = Check.notNegative("clientPingIntervalMin", clientPingIntervalMin);
    this.pingInterval = Check.notNegative("pingInterval", pingInterval);
    this.pingTimeout = Check.notNegative("pingTimeout", pingTimeout);
    this.slowCallThreshold = Check.notNegative("slowCallThreshold", slowCallThreshold);
    this.slowApplyThreshold = Check.notNegative("slowApplyThreshold", slowApplyThreshold);
    this.memoryBudgetBytes =
        memoryBudgetBytes == 0
            ? 0
            : Check.atLeast("memoryBudgetBytes", MemoryBudget.BYTES_MIN, memoryBudgetBytes);
  }

  /** Returns the maximum size of a request; at least 1 byte, less than 1 GiB. Default 1.5 MiB. */
  public int requestBytesMax() {
    return requestBytesMax;
  }

  /** Returns the maximum number of operations in a transaction; at least 1. Default 128. */
  public int txnOpsMax() {
    return txnOpsMax;
  }

  /**
   * Returns the maximum number of concurrent calls on a connection; at least 1. Default {@link
   * Integer#MAX_VALUE}, which means no limit.
   */
  public int callsPerConnectionMax() {
    return callsPerConnectionMax;
  }

  /**
   * Returns the minimum interval between the pings of a client; the server disconnects clients that
   * ping more often. Default 5 s.
   */
  public Duration clientPingIntervalMin() {
    return clientPingIntervalMin;
  }

  /**
   * Returns the idle time after which the server pings a client; zero disables pings. Default 2 h.
   */
  public Duration pingInterval() {
    return pingInterval;
  }

  /**
   * Returns the time after which the server closes a connection whose ping was not answered; zero
   * disables pings. Default 20 s.
   */
  public Duration pingTimeout() {
    return pingTimeout;
  }

  /** Returns the duration above which a unary call is logged as slow. Default 300 ms. */
  public Duration slowCallThreshold() {
    return slowCallThreshold;
  }

  /** Returns the duration above which applying a command is logged as slow. Default 100 ms. */
  public Duration slowApplyThreshold() {
    return slowApplyThreshold;
  }

  /**
   * Returns the memory that the server may use for its key index, log, caches, requests and
   * responses; at least 16 MiB. The server refuses what does not fit. Default 0, which means half
   * of the maximum heap: set it if the application needs more than the other half, or runs several
   * servers.
   */
  public long memoryBudgetBytes() {
    return memoryBudgetBytes;
  }

  /** Sets the maximum size of a request. */
  public LimitConfig withRequestBytesMax(int bytes) {
    return new LimitConfig(
        bytes,
        txnOpsMax,
        callsPerConnectionMax,
        clientPingIntervalMin,
        pingInterval,
        pingTimeout,
        slowCallThreshold,
        slowApplyThreshold,
        memoryBudgetBytes);
  }

  /** Sets the maximum number of operations in a transaction. */
  public LimitConfig withTxnOpsMax(int operations) {
    return new LimitConfig(
        requestBytesMax,
        operations,
        callsPerConnectionMax,
        clientPingIntervalMin,
        pingInterval,
        pingTimeout,
        slowCallThreshold,
        slowApplyThreshold,
        memoryBudgetBytes);
  }

  /** Sets the maximum number of concurrent calls on a connection. */
  public LimitConfig withCallsPerConnectionMax(int calls) {
    return new LimitConfig(
        requestBytesMax,
        txnOpsMax,
        calls,
        clientPingIntervalMin,
        pingInterval,
        pingTimeout,
        slowCallThreshold,
        slowApplyThreshold,
        memoryBudgetBytes);
  }

  /** Sets the minimum interval between the pings of a client. */
  public LimitConfig withClientPingIntervalMin(Duration interval) {
    return new LimitConfig(
        requestBytesMax,
        txnOpsMax,
        callsPerConnectionMax,
        interval,
        pingInterval,
        pingTimeout,
        slowCallThreshold,
        slowApplyThreshold,
        memoryBudgetBytes);
  }

  /**
   * Sets the idle time after which the server pings a client, and the time to wait for the answer.
   */
  public LimitConfig withPings(Duration interval, Duration timeout) {
    return new LimitConfig(
        requestBytesMax,
        txnOpsMax,
        callsPerConnectionMax,
        clientPingIntervalMin,
        interval,
        timeout,
        slowCallThreshold,
        slowApplyThreshold,
        memoryBudgetBytes);
  }

  /** Sets the duration above which a unary call is logged as slow. */
  public LimitConfig withSlowCallThreshold(Duration threshold) {
    return new LimitConfig(
        requestBytesMax,
        txnOpsMax,
        callsPerConnectionMax,
        clientPingIntervalMin,
        pingInterval,
        pingTimeout,
        threshold,
        slowApplyThreshold,
        memoryBudgetBytes);
  }

  /** Sets the duration above which applying a command is logged as slow. */
  public LimitConfig withSlowApplyThreshold(Duration threshold) {
    return new LimitConfig(
        requestBytesMax,
        txnOpsMax,
        callsPerConnectionMax,
        clientPingIntervalMin,
        pingInterval,
        pingTimeout,
        slowCallThreshold,
        threshold,
        memoryBudgetBytes);
  }

  /**
   * Sets the memory that the server may use. 0 means half of the maximum heap, shared with the
   * other members of this JVM that have 0.
   */
  public LimitConfig withMemoryBudgetBytes(long bytes) {
    return new LimitConfig(
        requestBytesMax,
        txnOpsMax,
        callsPerConnectionMax,
        clientPingIntervalMin,
        pingInterval,
        pingTimeout,
        slowCallThreshold,
        slowApplyThreshold,
        bytes);
  }
}
