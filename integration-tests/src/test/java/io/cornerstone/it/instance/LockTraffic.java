package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Two clients take turns with a lock, and check that it has one holder and rising tokens. */
final class LockTraffic implements AutoCloseable {
  private static final Duration TTL = Duration.ofSeconds(5);

  private final Supplier<ClientConfig> config;
  private final List<Thread> threads = List.of(new Thread(this::run), new Thread(this::run));
  private final List<String> violations = new ArrayList<>();
  private @Nullable Hold holder;
  private long token;
  private int holds;
  private volatile boolean isClosing;

  /**
   * @param config read again after each failure, since the endpoints change
   */
  LockTraffic(Supplier<ClientConfig> config) {
    this.config = config;
    threads.forEach(Thread::start);
  }

  synchronized int holds() {
    return holds;
  }

  synchronized long token() {
    return token;
  }

  private void run() {
    while (!isClosing) {
      try (Client client = Client.connect(config.get());
          Session session = Session.open(client, TTL).orTimeout(5, TimeUnit.SECONDS).join()) {
        Mutex mutex = new Mutex(session, "lock");
        while (!isClosing) {
          try (Hold hold = mutex.acquire(TTL).join()) {
            enter(hold);
            pause();
            exit(hold);
          }
        }
      } catch (RuntimeException unavailable) {
        pause();
      }
    }
  }

  /** Keeps the traffic light. */
  private static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
  }

  private synchronized void enter(Hold hold) {
    if (!hold.isHeld()) {
      return;
    }
    if (holder != null && holder.isHeld()) {
      violations.add("tokens %d and %d are held at once".formatted(token, hold.fencingToken()));
    }
    if (hold.fencingToken() <= token) {
      violations.add("token %d follows %d".formatted(hold.fencingToken(), token));
    }
    holder = hold;
    token = hold.fencingToken();
    holds++;
  }

  private synchronized void exit(Hold hold) {
    if (hold.equals(holder)) {
      holder = null;
    }
  }

  @Override
  public void close() {
    isClosing = true;
    threads.forEach(Uninterruptibles::joinUninterruptibly);
    assertThat(violations).isEmpty();
  }
}
