package io.cornerstone.client.internal.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SystemLoopTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final Loop loop = SystemSeams.create().loop();

  @AfterEach
  void end() {
    loop.end();
  }

  @Test
  void urgentTasksOvertakeABurstAndKeepTheirOrder() {
    CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    CompletableFuture<Integer> tasksAhead = new CompletableFuture<>();
    AtomicInteger done = new AtomicInteger();
    List<Integer> urgent = new ArrayList<>();
    loop.execute(mayGoOn::join);
    IntStream.range(0, 10_000).forEach(_ -> loop.execute(done::incrementAndGet));
    IntStream.range(0, 100).forEach(i -> loop.executeUrgently(() -> urgent.add(i)));
    loop.executeUrgently(() -> tasksAhead.complete(done.get()));
    mayGoOn.complete(null);

    assertThat(tasksAhead).succeedsWithin(WAIT).isEqualTo(255);
    assertThat(urgent).hasSize(100).isSorted();
  }

  @Test
  void anEarlierTimerWakesTheLoopAndACancelledOneNeverRuns() {
    CompletableFuture<String> first = new CompletableFuture<>();
    loop.schedule(Long.MAX_VALUE, () -> first.complete("never due"));
    loop.execute(() -> loop.schedule(0, () -> first.complete("cancelled")).cancel());
    loop.execute(() -> loop.schedule(1_000_000, () -> first.complete("due")));

    assertThat(first).succeedsWithin(WAIT).isEqualTo("due");
  }

  @Test
  void noWakeUpIsLostBetweenThreads() {
    List<CompletableFuture<Void>> callers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      callers.add(CompletableFuture.runAsync(this::playPingPong, Thread::startVirtualThread));
    }

    callers.forEach(caller -> assertThat(caller).succeedsWithin(WAIT));
  }

  private void playPingPong() {
    for (int i = 0; i < 500; i++) {
      CompletableFuture.runAsync(() -> {}, loop).join();
      CompletableFuture.runAsync(() -> {}, loop::executeUrgently).join();
    }
  }
}
