package io.cornerstone.recipes.internal.coordinator;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Ends the waits for an unreachable cluster once the application shuts down. A web server waits for
 * its requests before the coordinator closes, so closing would end them too late. Thread-safe.
 *
 * <p>During the shutdown, each wait that lasts reads a key again and again, and is cancelled when a
 * read gets no answer. The read starts after the wait, so a call that has the client's timeout ends
 * first, with its own, more exact failure. While an outage is known, a short read is enough: a call
 * can consist of several waits, and further requests can be in line. Before the shutdown there is
 * no timer and no request.
 */
final class OutageCheck {
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Client client;
  private final Set<Watch> watches = Collections.synchronizedSet(new LinkedHashSet<>());
  private final AtomicReference<CompletableFuture<Boolean>> lastProbe =
      new AtomicReference<>(ParkingFuture.completedFuture(false));
  private volatile boolean hasBegun;
  private volatile boolean isOutageKnown;

  OutageCheck(Client client) {
    this.client = client;
  }

  void begin() {
    hasBegun = true;
    List.copyOf(watches).forEach(Watch::start);
  }

  /** Watches a wait until the result is closed. */
  Watch watch(CompletableFuture<?> awaited) {
    Watch watch = new Watch(awaited);
    watches.add(watch);
    if (hasBegun) {
      watch.start();
    }
    return watch;
  }

  /** Completes with whether there is an outage. All waits share the read that is under way. */
  private CompletableFuture<Boolean> probe() {
    CompletableFuture<Boolean> next = new ParkingFuture<>();
    CompletableFuture<Boolean> current =
        requireNonNull(lastProbe.updateAndGet(last -> last.isDone() ? next : last));
    if (current.equals(next)) {
      var _ =
          client
              .kv()
              .withTimeout(readTimeout())
              .get(JobKeys.ROOT) // Any key; a denial is an answer too.
              .whenComplete((answer, failure) -> {
                boolean isOutage =
                    failure != null
                        && Failures.unwrap(failure) instanceof EtcdException e
                        && e.isTransient();
                isOutageKnown = isOutage;
                next.complete(isOutage);
              });
    }
    return current;
  }

  /** Returns the exception for a wait that this check has ended. */
  IllegalStateException failure() {
    return new IllegalStateException(
        "the application is shutting down, and the cluster has not answered for "
            + Durations.text(client.config().callTimeout())
            + "; a write of this call may still take effect");
  }

  private Duration readTimeout() {
    Duration call = client.config().callTimeout();
    return isOutageKnown ? Collections.min(List.of(call, Timeouts.ATTEMPT)) : call;
  }

  /** The check of one wait. */
  final class Watch implements Registration {
    private final CompletableFuture<?> awaited;
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private volatile boolean hasFoundOutage;

    private Watch(CompletableFuture<?> awaited) {
      this.awaited = awaited;
    }

    private void start() {
      if (isStarted.compareAndSet(false, true)) {
        readLater();
      }
    }

    private void readLater() {
      Environment.of(client).after(PAUSE, this::read);
    }

    private void read() {
      if (!watches.contains(this)) {
        return;
      }
      var _ =
          probe()
              .thenAccept(isOutage -> {
                if (isOutage) {
                  hasFoundOutage = true;
                  awaited.cancel(true);
                } else {
                  readLater();
                }
              });
    }

    /** Throws if this check has cancelled the wait. */
    void requireNoOutage() {
      if (hasFoundOutage) {
        throw failure();
      }
    }

    @Override
    public void close() {
      watches.remove(this);
    }
  }
}
