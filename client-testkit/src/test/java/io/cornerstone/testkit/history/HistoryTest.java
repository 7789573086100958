package io.cornerstone.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.testkit.history.History.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private final History<Invocation> history =
      new History<>(Counters.MODEL, failure -> failure instanceof IllegalStateException);

  private List<Outcome> outcomes() {
    return history.calls().stream().map(Call::outcome).toList();
  }

  @Test
  void recordsResultsAndFailures() {
    assertThat(history.<Integer, RuntimeException>call("anna", Counters.get("c"), () -> 0))
        .isZero();
    history.run("anna", Counters.add("c", 1), () -> {});
    assertThatThrownBy(() ->
            history.run(
                "bert",
                Counters.add("c", 1),
                () -> {
                  throw new IllegalStateException("refused");
                }))
        .hasMessage("refused");
    assertThatThrownBy(() ->
            history.run(
                "bert",
                Counters.add("c", 1),
                () -> {
                  throw new IOException("connection lost");
                }))
        .hasMessage("connection lost");
    assertThat(outcomes())
        .containsExactly(Outcome.returned(0), Outcome.DONE, Outcome.FAILED, Outcome.UNKNOWN);
    assertThat(history.calls())
        .allSatisfy(call -> assertThat(call.begin()).isLessThanOrEqualTo(call.end()))
        .extracting(Call::process)
        .containsExactly("anna", "anna", "bert", "bert");
    history.check();
  }

  @Test
  void recordsFutures() {
    CompletableFuture<Long> first = new CompletableFuture<>();
    CompletableFuture<Long> second = new CompletableFuture<>();
    CompletableFuture<Long> third = new CompletableFuture<>();
    CompletableFuture<Long> a = history.callAsync("anna", Counters.get("c"), () -> first);
    CompletableFuture<Long> b = history.runAsync("anna", Counters.add("c", 1), () -> second);
    CompletableFuture<Long> c = history.callAsync("anna", Counters.get("c"), () -> third);
    assertThat(outcomes()).containsOnly(Outcome.UNKNOWN);

    first.complete(0L);
    second.completeExceptionally(new IllegalStateException("refused"));
    c.cancel(true);

    assertThat(a).isCompletedWithValue(0L);
    assertThat(b).isCompletedExceptionally();
    assertThat(third).isCancelled();
    assertThat(outcomes()).containsExactly(Outcome.returned(0L), Outcome.FAILED, Outcome.UNKNOWN);
  }

  @Test
  void aPredicateThatThrowsDoesNotBlockTheCaller() {
    History<Invocation> broken =
        new History<>(
            Counters.MODEL,
            failure -> {
              throw new IllegalStateException("broken");
            });
    CompletableFuture<Long> original = new CompletableFuture<>();
    CompletableFuture<Long> recorded = broken.callAsync("anna", Counters.get("c"), () -> original);
    original.completeExceptionally(new IOException("connection lost"));
    assertThat(recorded).isCompletedExceptionally();
  }

  @Test
  void anOperationWithoutAnEndMayTakeEffectLater() {
    Running<Invocation> running = history.begin("anna", Counters.add("c", 1));
    history.begin("anna", Counters.add("c", 5));
    history.call("bert", Counters.get("c"), () -> 0);
    running.done();
    history.call("bert", Counters.get("c"), () -> 1);
    history.call("bert", Counters.get("c"), () -> 6);
    history.check();
  }

  @Test
  void anOperationThatEndsDuringTheCheckIsStillRunning() {
    Running<Invocation> running = history.begin("anna", Counters.get("c"));
    long now = history.elapsedNanos();
    while (history.elapsedNanos() == now) {
      Thread.onSpinWait();
    }
    running.returned(1);
    assertThat(history.calls(now)).extracting(Call::outcome).containsExactly(Outcome.UNKNOWN);
    assertThat(outcomes()).containsExactly(Outcome.returned(1));
  }

  @Test
  void manyThreadsRecordARealCounter() throws Exception {
    AtomicLong counter = new AtomicLong();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    for (int i = 0; i < 4; i++) {
      String process = "thread " + i;
      threads.execute(() -> {
        for (int j = 0; j < 500; j++) {
          history.call(process, Counters.add("c", 1), counter::incrementAndGet);
          history.call(process, Counters.get("c"), counter::get);
        }
      });
    }
    threads.shutdown();
    assertThat(threads.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
    assertThat(history.calls()).hasSize(4_000);
    history.check();
  }

  /** Reads, adds and writes back: the classic lost update. */
  @Test
  void aFailureNamesTheSmallestPartAndItsTimeline() throws Exception {
    List<String> threads = List.of("anna", "bert");
    history.run("anna", Counters.add("c", 10), () -> {});
    for (String thread : threads) {
      history.call(thread, Counters.add("c", 1), () -> 11);
    }
    List<Throwable> failures = new ArrayList<>();
    assertThatThrownBy(history::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(
            "bert: c.add(1) → 11\nThis cannot be explained: it should return 12.")
        .hasMessageContaining("anna  c.add(1) → 11")
        .satisfies(failures::add);

    Matcher location =
        Pattern.compile("Timeline: file://(.*)#unexplained").matcher(failures.get(0).getMessage());
    assertThat(location.find()).isTrue();
    Path page = Path.of(location.group(1));
    assertThat(Files.readString(page))
        .contains("c.add(1) → 11", "id=\"unexplained\"")
        .doesNotContain("<script", "http:", "https:");
    Files.delete(page);
  }
}
