package io.cornerstone.server.instance;

import io.cornerstone.server.env.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings the end of each call to the autopilot's thread, exactly once. Futures and the network
 * swallow an {@link OutOfMemoryError}, and with it the end of a call. The autopilot would then
 * never call that address again. Needs no timer. Autopilot thread only.
 */
final class AwaitedCalls {
  /** Equal only to itself, since futures and lambdas are. */
  private record Call(CompletableFuture<?> result, long lostAt, Runnable onLoss) {}

  private final Clock clock;
  private final Executor thread;
  private final Set<Call> open = new LinkedHashSet<>();

  AwaitedCalls(Clock clock, Executor thread) {
    this.clock = clock;
    this.thread = thread;
  }

  /**
   * @param lostAfter well above the call's own timeout
   */
  <T> void await(
      CompletableFuture<T> result, Duration lostAfter, BiConsumer<T, @Nullable Throwable> then) {
    final Call call =
        new Call(
            result,
            clock.monotonicNanos() + lostAfter.toNanos(),
            () -> then.accept(null, new TimeoutException("the end of a call is lost")));
    open.add(call);
    var _ =
        result.whenComplete((value, failure) ->
            thread.execute(() -> {
              if (open.remove(call)) {
                then.accept(value, failure);
              }
            }));
  }

  /** Fails the calls that should have ended long ago, in tasks of their own. */
  void failLost() {
    final long now = clock.monotonicNanos();
    final List<Call> lost = open.stream().filter(call -> now - call.lostAt() > 0).toList();
    for (Call call : lost) {
      open.remove(call);
      call.result().cancel(false);
      thread.execute(call.onLoss());
    }
  }
}
