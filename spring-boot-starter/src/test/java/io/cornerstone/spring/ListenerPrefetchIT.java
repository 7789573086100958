package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Listeners with one call at a time and a prefetch. The first calls are quick, and then one blocks.
 */
class ListenerPrefetchIT {
  private static final int QUICK = 10;
  private static final int ITEMS = 20;

  private final TestNamespace keys = TestNamespace.open();
  private final Coordinator other = Coordinator.of(keys.newClient());
  private final List<Integer> attempts = new CopyOnWriteArrayList<>();
  private final AtomicInteger claims = new AtomicInteger();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  class Listener {
    @QueueListener(value = "q", prefetch = "${ahead}")
    public void receive(Delivery<Integer> item) {
      call(item.deliveries());
    }

    @TimerListener(value = "t", prefetch = "4")
    public void remind(TimerRun<Integer> timer) {
      call(timer.attempt());
    }

    private void call(int attempt) {
      attempts.add(attempt);
      if (attempts.size() > QUICK) {
        gate.join();
      }
    }
  }

  @AfterEach
  void close() {
    gate.complete(null);
    other.close();
    keys.close();
  }

  private ApplicationContextRunner application() {
    return Contexts.on(keys)
        .withPropertyValues("ahead=4", "cornerstone.close-timeout=300ms")
        .withBean(Listener.class, Listener::new);
  }

  private void fill(boolean isQueue) throws InterruptedException {
    other
        .client()
        .watch()
        .range(KeyRange.prefix(isQueue ? "q/taken/" : "t!timers/taken/"))
        .listen(event -> claims.addAndGet(event instanceof WatchEvent.Put ? 1 : 0))
        .created()
        .join();
    for (long i = 0; i < ITEMS; i++) {
      if (isQueue) {
        other.queue("q", Codec.DECIMAL).put(i);
      } else {
        other.timers("t", Codec.DECIMAL).set("k" + i, Schedule.at(Instant.EPOCH), i);
      }
    }
  }

  private QueueCounts counts() {
    return other.queue("q", Codec.DECIMAL).async().counts().join();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aListenerTakesAhead(boolean isQueue) throws InterruptedException {
    fill(isQueue);
    application()
        .run(context -> {
          Contexts.until(() -> attempts.size() > QUICK && claims.get() > QUICK + 1);
          gate.complete(null);
          Contexts.until(() -> attempts.size() == ITEMS);
          assertThat(attempts).containsOnly(1);
        });
  }

  @Test
  void aPauseReturnsWaitingItemsAndAResumeKeepsTheConcurrency() throws InterruptedException {
    fill(true);
    application()
        .run(context -> {
          Contexts.until(() -> attempts.size() > QUICK && claims.get() > QUICK + 1);
          QueueListeners listeners = context.getBean(QueueListeners.class);
          for (int i = 0; i < 2; i++) {
            listeners.pause("q"); // It waits for the call until the close timeout.
            Contexts.until(() -> counts().taken() == 1);
            listeners.resume("q");
          }
          assertThat(attempts).hasSize(QUICK + 1);

          gate.complete(null);
          Contexts.until(() -> counts().equals(new QueueCounts(0, 0, 0, 0)));
          assertThat(attempts).hasSize(ITEMS).containsOnly(1);
        });
  }
}
