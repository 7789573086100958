package io.cornerstone.client.internal.env;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The external dependencies of a client. Tests replace them.
 *
 * @param clock monotonic time
 * @param wallMillis wall-clock time in milliseconds, which may jump
 * @param loop the client loop
 * @param blocking runs the few tasks that block; its idle threads end
 * @param random for jitter; used on the client loop only
 * @param leaseIds random positive numbers, unique across clients; thread-safe
 * @param network replaces the sockets; null to use them
 * @param wrapper is applied to each channel
 */
public record ClientSeams(
    ClientClock clock,
    LongSupplier wallMillis,
    Loop loop,
    Executor blocking,
    RandomGenerator random,
    LongSupplier leaseIds,
    @Nullable Network network,
    ChannelWrapper wrapper) {
  /** Creates an environment with sockets. */
  public ClientSeams(
      ClientClock clock,
      LongSupplier wallMillis,
      Loop loop,
      Executor blocking,
      RandomGenerator random,
      LongSupplier leaseIds) {
    this(clock, wallMillis, loop, blocking, random, leaseIds, null, ChannelWrapper.NONE);
  }
}
