package io.cornerstone.client.internal.env;

import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The environment with the system's clock and threads. */
public final class SystemSeams {
  private static final int BLOCKING_THREADS = 2;

  /** By endpoint. */
  private static final Map<String, ClientClock> REPLACED_CLOCKS = new ConcurrentHashMap<>();

  private static volatile Supplier<ChannelWrapper> wrappers = () -> ChannelWrapper.NONE;

  private SystemSeams() {}

  /** Sets what creates the wrapper of each new client, on the caller's thread. For the test kit. */
  public static void setWrappers(Supplier<ChannelWrapper> wrappers) {
    SystemSeams.wrappers = wrappers;
  }

  /**
   * Notes the clock by which the server at an endpoint measures leases. A new client uses it if all
   * its endpoints have it. For the test kit, whose clock stands still at a breakpoint.
   *
   * @param clock null for that of the system
   */
  public static void setClock(String endpoint, @Nullable ClientClock clock) {
    REPLACED_CLOCKS.compute(endpoint, (same, before) -> clock);
  }

  /** With a clock that is slower than its server's, a client would trust an expired lease. */
  private static @Nullable ClientClock clockOf(List<String> endpoints) {
    Set<@Nullable ClientClock> clocks = new HashSet<>();
    endpoints.forEach(endpoint -> clocks.add(REPLACED_CLOCKS.get(endpoint)));
    return clocks.size() == 1 ? clocks.iterator().next() : null;
  }

  /** Creates an environment with a loop of its own. */
  public static ClientSeams create() {
    return create(new OwnThreads(), List.of());
  }

  /** Creates the environment of a client of these endpoints. Its threads all end with its loop. */
  public static ClientSeams create(OwnThreads threads, List<String> endpoints) {

    DelayThread.start();
    SecureRandom secure = new SecureRandom();
    ThreadPoolExecutor lookups = lookupPool(threads, BLOCKING_THREADS);
    ClientClock replaced = REPLACED_CLOCKS.isEmpty() ? null : clockOf(endpoints);

    return new ClientSeams(
        replaced == null ? System::nanoTime : replaced,
        replaced == null ? System::currentTimeMillis : wallMillisOf(replaced),
        new SystemLoop(threads.daemons("cornerstone-client-loop"), () -> endIdleThreads(lookups)),
        lookups,
        new SplittableRandom(secure.nextLong()),
        () -> Math.max(1, secure.nextLong() & Long.MAX_VALUE),
        null,
        wrappers.get());
  }

  /** A wall clock that ran ahead of the monotonic one would put all leases in doubt. */
  private static LongSupplier wallMillisOf(ClientClock clock) {
    long startMillis = System.currentTimeMillis();
    long startNanos = clock.nanos();
    return () -> startMillis + TimeUnit.NANOSECONDS.toMillis(clock.nanos() - startNanos);
  }

  /** The pool for callbacks if the user supplied no executor. Idle threads end. */
  public static ThreadPoolExecutor callbackPool() {
    return callbackPool(new OwnThreads());
  }

  /** As {@link #callbackPool()}, with threads that the caller can wait for. */
  public static ThreadPoolExecutor callbackPool(OwnThreads threads) {
    return new CallbackPool(threads.daemons("cornerstone-callback"));
  }

  /** A pool for lookups of names. Its threads end after a second without work. */
  private static ThreadPoolExecutor lookupPool(OwnThreads threads, int size) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            size,
            size,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            threads.daemons("cornerstone-lookup"));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Lets the threads of a lookup pool end at once. Unlike a shutdown, it rejects no late task. */
  private static void endIdleThreads(ThreadPoolExecutor pool) {
    pool.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
  }
}
