package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A lock with a holder and a waiter, which must both last while a test replaces members. */
public final class HeldLock implements AutoCloseable {
  private static final Duration TTL = Duration.ofSeconds(20);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ClientConfig config;
  private final Client client;
  private final Hold hold;
  private final CompletableFuture<Hold> waiter;

  /** Takes the lock, and waits until the waiter is in its queue. */
  public HeldLock(ClientConfig cluster) {
    config = cluster.withCallTimeout(PATIENCE);
    client = Client.connect(config);
    Mutex mutex = new Mutex(Session.open(client, TTL).join(), "held");
    hold = mutex.acquire(PATIENCE).join();
    waiter = new Mutex(Session.open(client, TTL).join(), "held").acquire();
    Until.holds("the waiter", PATIENCE, () -> mutex.contenders().join().size() == 2, () -> waiter);
  }

  /** Checks that the lease is still renewed, and that this member has the key of the holder. */
  public void assertHeldAt(String endpoint) {
    awaitRenewal();
    try (Client there = Client.connect(config.withEndpoints(List.of(endpoint)))) {
      assertThat(there.kv().get(hold.key()).join().first())
          .map(KeyValue::createRevision)
          .hasValue(hold.fencingToken());
    }
    assertThat(hold.lost()).isNotDone();
    assertThat(waiter).isNotDone();
  }

  /** Without this, a test that is shorter than the TTL would pass even if no renewal succeeded. */
  private void awaitRenewal() {
    AtomicReference<Duration> last = new AtomicReference<>(hold.remaining());
    Until.holds(
        "a renewal",
        PATIENCE,
        () -> {
          Duration now = hold.remaining();
          return now.compareTo(last.getAndSet(now)) > 0;
        },
        hold::lost);
  }

  /** Releases the lock, and checks that the waiter gets it. */
  public void assertPassesOn() {
    assertThat(hold.isHeld()).isTrue();
    hold.release().join();
    Hold next = waiter.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    assertThat(next.isHeld()).isTrue();
    assertThat(next.fencingToken()).isGreaterThan(hold.fencingToken());
  }

  @Override
  public void close() {
    client.close();
  }
}
