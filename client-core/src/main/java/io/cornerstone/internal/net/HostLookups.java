package io.cornerstone.internal.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.EquivalentAddressGroup;
import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.ProxiedSocketAddress;
import io.grpc.ProxyDetector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the hosts of channels. The JDK can neither limit nor interrupt a lookup. So each address
 * has at most one lookup, on a thread of its own: one that hangs delays no other, and further
 * attempts take no further threads. Thread-safe.
 */
public final class HostLookups {
  private static final int FAILING_MAX = 256;

  /** Receives the addresses of a host, or that of the JVM's proxy for it; none after a failure. */
  interface Waiter {
    void found(List<EquivalentAddressGroup> addresses);
  }

  private final ThreadPoolExecutor threads;
  private final Consumer<String> failures;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Map<InetSocketAddress, Set<Waiter>> running = new HashMap<>();

  @GuardedBy("lock")
  private final Set<String> failing = new HashSet<>();

  /**
   * @param factory creates daemon threads, which end after a second without work
   * @param failures receives a line for the log when the lookups of a host begin to fail
   */
  public HostLookups(ThreadFactory factory, Consumer<String> failures) {
    this.threads =
        new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
    this.failures = failures;
  }

  /** Lets idle threads end at once. Unlike a shutdown, it rejects no late lookup. */
  public void endIdleThreads() {
    threads.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
  }

  /** Begins a lookup, or joins the one in progress. */
  void begin(InetSocketAddress target, ProxyDetector proxies, Waiter waiter) {
    boolean isFirst;
    synchronized (lock) {
      isFirst = !running.containsKey(target);
      running.computeIfAbsent(target, any -> new HashSet<>()).add(waiter);
    }
    if (isFirst) {
      threads.execute(() -> run(target, proxies));
    }
  }

  /** Forgets a waiter. The lookup goes on. */
  void leave(InetSocketAddress target, Waiter waiter) {
    synchronized (lock) {
      Set<Waiter> waiters = running.get(target);
      if (waiters != null) {
        waiters.remove(waiter);
      }
    }
  }

  /** Reports the first of consecutive failures. */
  void failed(InetSocketAddress target, String reason) {
    boolean isNew;
    synchronized (lock) {
      isNew = failing.size() < FAILING_MAX && failing.add(target.getHostString());
    }
    if (isNew) {
      failures.accept(
          "cannot resolve a host: host=%s reason=%s".formatted(target.getHostString(), reason));
    }
  }

  private void run(InetSocketAddress target, ProxyDetector proxies) {
    List<EquivalentAddressGroup> found = List.of();
    try {
      found = lookUp(target, proxies);
    } catch (IOException | RuntimeException e) {
      failed(target, e.toString());
    } finally {
      finish(target, found);
    }
  }

  private void finish(InetSocketAddress target, List<EquivalentAddressGroup> found) {
    Set<Waiter> waiters;
    synchronized (lock) {
      waiters = running.remove(target);
      if (!found.isEmpty()) {
        failing.remove(target.getHostString());
      }
    }
    if (waiters != null) {
      waiters.forEach(waiter -> waiter.found(found));
    }
  }

  private static List<EquivalentAddressGroup> lookUp(
      InetSocketAddress target, ProxyDetector proxies) throws IOException {
    String name = target.getHostString();
    // For a name that it cannot parse, the detector only logs a warning.
    ProxiedSocketAddress proxied = Endpoints.isIrregular(name) ? null : proxyFor(target, proxies);
    if (proxied != null) {
      return List.of(new EquivalentAddressGroup(proxied));
    }
    return Stream.of(InetAddress.getAllByName(name))
        .map(one -> new EquivalentAddressGroup(new InetSocketAddress(one, target.getPort())))
        .toList();
  }

  private static @Nullable ProxiedSocketAddress proxyFor(
      InetSocketAddress target, ProxyDetector proxies) throws IOException {
    ProxiedSocketAddress proxied;
    try {
      proxied = proxies.proxyFor(target);
    } catch (UnknownHostException e) {
      ProxiedHosts.note(target, "whose own name cannot be resolved (" + e.getMessage() + ")");
      throw e;
    }
    ProxiedHosts.note(
        target,
        proxied instanceof HttpConnectProxiedSocketAddress http
                && http.getProxyAddress() instanceof InetSocketAddress proxy
            ? proxy.getHostString() + ":" + proxy.getPort()
            : null);
    return proxied;
  }
}
