package io.cornerstone.server.boot.instance;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.env.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Closes an instance when the JVM shuts down. The JVM runs all hooks at once, so this one first
 * waits for those that release locks: until no client of the instance keeps a lease alive.
 * Thread-safe.
 */
final class ShutdownHook {
  /** Twice the default close timeout of a coordinator. */
  private static final Duration CLIENTS_WAIT_MAX = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Set<Client> clients =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final AtomicBoolean isAdded = new AtomicBoolean();
  private final Clock clock;
  private final Thread thread;

  ShutdownHook(Clock clock, Runnable close) {
    this.clock = clock;
    this.thread = Executors.defaultThreadFactory().newThread(() -> afterClients(close));
    thread.setName("cornerstone-instance-shutdown");
  }

  void awaits(Client client) {
    clients.add(client);
  }

  /** Idempotent. */
  void add() {
    if (isAdded.compareAndSet(false, true)) {
      Runtime.getRuntime().addShutdownHook(thread);
    }
  }

  void remove() {
    try {
      if (isAdded.getAndSet(true)) { // A closed instance needs no hook later either.
        Runtime.getRuntime().removeShutdownHook(thread);
      }
    } catch (IllegalStateException expected) {
      // The JVM is shutting down.
    }
  }

  private void afterClients(Runnable close) {
    final long until = clock.monotonicNanos() + CLIENTS_WAIT_MAX.toNanos();
    boolean isWaiting = true;
    while (isWaiting) {
      isWaiting =
          List.copyOf(clients).stream().anyMatch(ShutdownHook::keepsLease)
              && clock.monotonicNanos() - until < 0;
      LockSupport.parkNanos(POLL_INTERVAL.toNanos()); // Also for the last lease to be revoked.
    }
    close.run();
  }

  private static boolean keepsLease(Client client) {
    try {
      return Waiting.get(client.diagnose(), 1, TimeUnit.SECONDS).leases().kept() > 0;
    } catch (TimeoutException e) {
      return true;
    } catch (ExecutionException closed) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
