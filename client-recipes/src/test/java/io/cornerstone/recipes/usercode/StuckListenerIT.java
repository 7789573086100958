package io.cornerstone.recipes.usercode;

import static io.cornerstone.recipes.usercode.Trial.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.Freshness;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What waits for a stuck listener is bounded, with a warning, and the listener catches up. */
@WithCluster
class StuckListenerIT {
  private final CapturedLog log = new CapturedLog();
  private final CompletableFuture<Void> entered = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void release() {
    released.complete(null);
    log.close();
  }

  @Test
  void aWatcherPausesAtItsBytesAndLosesNothing(Client client) {
    List<Long> seen = new CopyOnWriteArrayList<>();
    Watcher watcher =
        client
            .watch()
            .key("large")
            .listen(event -> {
              stick();
              seen.add(event.modRevision());
            });
    await(watcher.created());
    Bytes value = Bytes.of(new byte[1 << 20]);
    // If all values came in the first batch, none would wait.
    List<Long> written = new ArrayList<>(List.of(await(client.kv().put("large", "")).revision()));
    await(entered);
    for (int i = 0; i < 20; i++) {
      written.add(await(client.kv().put(Bytes.of("large"), value)).revision());
    }
    Eventually.holds(() -> await(client.diagnose()).watchers().paused() == 1);
    assertThat(log.lines("pauses until its listener")).hasSize(1);

    released.complete(null);
    Eventually.holds(() -> seen.equals(written));
  }

  @Test
  void aCacheWarnsAndStaysCurrent(Client client) {
    try (Cache<String> cache = await(Cache.open(client, "c/", Codec.UTF8).ready())) {
      cache.listen(changes -> stick());
      for (int i = 0; i < 110; i++) {
        long revision = putHundredKeys(client, "c/");
        await(cache.snapshot(Freshness.atLeast(revision)));
      }
      Eventually.holds(() -> log.lines("will get one difference").size() == 1);
    }
  }

  @Test
  void aGroupIsReadAgainIfTheFirstCallIsStuck(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      AtomicInteger size = new AtomicInteger();
      coordinator
          .group("g")
          .onChange(members -> {
            stick();
            size.set(members.size());
          });
      await(entered);
      for (int i = 0; i < 101; i++) {
        putHundredKeys(client, "g/");
      }
      Eventually.holds(() -> !log.lines("its keys are read again").isEmpty());
      coordinator.group("g").join(Bytes.EMPTY);

      released.complete(null);
      Eventually.holds(() -> size.get() == 1);
    }
  }

  @Test
  void theClientWarnsWhenAllItsThreadsAreStuck(Client client) {
    for (int i = 0; i < 300; i++) {
      client.callbackExecutor().execute(this::stick);
    }
    Eventually.holds(() -> log.lines("threads for callbacks are blocked").size() == 1);
  }

  @Test
  void aListenerThatIsRemovedAtTheEndOfItsSessionGetsTheLastState(Client shared) {
    Deque<Runnable> tasks = new ConcurrentLinkedDeque<>();
    AtomicBoolean isHeld = new AtomicBoolean();
    Executor callbacks =
        task -> (isHeld.get() ? (Executor) tasks::add : shared.callbackExecutor()).execute(task);
    try (Client client = Client.connect(shared.config().withCallbackExecutor(callbacks))) {
      Session session = await(Session.open(client));
      List<LeaseState> seen = new CopyOnWriteArrayList<>();
      Registration listening = session.onState(seen::add);
      session.onEnded(last -> listening.close());

      isHeld.set(true);
      session.detach();
      // The threads of a pool can overtake each other like this.
      Eventually.holds(() -> {
        Optional.ofNullable(tasks.pollLast()).ifPresent(Runnable::run);
        return seen.contains(new LeaseState.Closed());
      });
      isHeld.set(false);
      tasks.forEach(Runnable::run);
    }
  }

  private void stick() {
    entered.complete(null);
    released.join();
  }

  private static long putHundredKeys(Client client, String prefix) {
    Op[] puts =
        IntStream.range(0, 100)
            .mapToObj(i -> Op.put(Bytes.of(prefix + "a." + i), Bytes.EMPTY))
            .toArray(Op[]::new);
    return await(client.txn().then(puts).commit()).revision();
  }
}
