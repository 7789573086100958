package io.cornerstone.recipes.outage;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.testkit.simulation.World;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Carries the answers to the gets of simulated clients, one after the other. A get times out after
 * five seconds, and its answer still takes its time on the link, as it does in TCP's buffers.
 */
final class SharedLink {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final World world;
  private final ScheduledExecutorService timers;
  private long freeAtNanos;
  private int open;

  long bytesPerSecond = Long.MAX_VALUE;
  Duration latency = Duration.ZERO;

  long bytes;
  int gets;
  int timeouts;
  int openMax;

  /** The most bytes that a renewal would have had to wait for. */
  long backlogMax;

  SharedLink(World world) {
    this.world = world;
    this.timers = world.process("link").executor();
  }

  void resetCounts() {
    bytes = 0;
    gets = 0;
    timeouts = 0;
    openMax = 0;
    backlogMax = 0;
  }

  Client through(Client client) {
    Kv kv =
        proxy(
            Kv.class,
            (self, method, arguments) -> {
              Object result = method.invoke(client.kv(), arguments);
              return method.getName().equals("get") ? carry((CompletableFuture<?>) result) : result;
            });
    return proxy(
        Client.class,
        (self, method, arguments) ->
            method.getName().equals("kv") ? kv : method.invoke(client, arguments));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private CompletableFuture<GetResult> carry(CompletableFuture<?> get) {
    gets++;
    openMax = Math.max(openMax, ++open);
    return get.thenCompose(answer -> carry((GetResult) answer))
        .whenComplete((answer, failure) -> open--);
  }

  private CompletableFuture<GetResult> carry(GetResult answer) {
    long size = answer.kvs().stream().mapToLong(kv -> kv.value().size()).sum();
    long now = world.elapsed().toNanos();
    bytes += size;
    freeAtNanos = Math.max(freeAtNanos, now) + size * 1_000_000_000 / bytesPerSecond;
    backlogMax = Math.max(backlogMax, (long) ((freeAtNanos - now) / 1e9 * bytesPerSecond));
    long nanos = freeAtNanos - now + latency.toNanos();
    CompletableFuture<GetResult> arrival = new CompletableFuture<>();
    Runnable end =
        () -> {
          if (nanos < TIMEOUT_NANOS) {
            arrival.complete(answer);
          } else {
            timeouts++;
            arrival.completeExceptionally(
                new EtcdException(StatusCode.DEADLINE_EXCEEDED, null, "the link is full"));
          }
        };
    var _ = timers.schedule(end, Math.min(nanos, TIMEOUT_NANOS), TimeUnit.NANOSECONDS);
    return arrival;
  }
}
