package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks that another thread runs in place of an executor's own. */
final class GuestThreadTest {
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final ThreadScheduler scheduler =
      new ThreadScheduler((name, failure) -> seen.add(name + " threw " + failure.getMessage()));
  private final SerialExecutor executor = scheduler.serial("own");
  private final Thread guest = Thread.currentThread();

  @AfterEach
  void close() {
    scheduler.close();
  }

  @Test
  void runsATaskAndItsSuccessors() {
    visit(() -> executor.execute(() -> executor.execute(note("third"))), () -> true);
    assertThat(seen).containsExactly("third by guest");
  }

  @Test
  void leavesSuccessorsToTheThreadUnlessItGoesOn() {
    visit(() -> executor.execute(note("second")), () -> false);
    awaitSeen("second by own");
  }

  @Test
  void neitherRunsNorOvertakesTheTaskOfAnotherThread() {
    visit(
        () -> {
          executor.execute(note("first"));
          CompletableFuture.runAsync(() -> executor.execute(note("foreign"))).join();
          executor.execute(note("last"));
        },
        () -> true);
    awaitSeen("first by guest", "foreign by own", "last by own");
  }

  @Test
  void aTaskThatAGuestSchedulesRunsWhenItIsDue() {
    visit(() -> executor.schedule(Duration.ofMillis(1), note("later")), () -> true);
    awaitSeen("later by own");
  }

  @Test
  void isDeclinedWhileATaskRunsAndAfterTheEnd() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    executor.execute(end::join);
    assertThat(executor.tryRun(note("during"))).isFalse();
    end.complete(null);
    visit(() -> seen.add("nested " + executor.tryRun(note("nested"))), () -> true);
    executor.close();
    assertThat(executor.tryRun(note("after"))).isFalse();
    assertThat(seen).containsExactly("nested false");
  }

  @Test
  void reportsWhatTheTaskOfAGuestThrows() {
    visit(
        () -> {
          throw new IllegalStateException("this");
        },
        () -> true);
    executor.execute(note("next"));
    awaitSeen("own threw this", "next by own");
  }

  @Test
  void closingWaitsForAGuest() throws Exception {
    Thread closer =
        new Thread(() -> {
          executor.close();
          seen.add("closed " + executor.hasEnded());
        });
    visit(
        () -> {
          closer.start();
          Waits.until("it waits", () -> closer.getState() == Thread.State.TIMED_WAITING);
          note("task").run();
        },
        () -> true);
    awaitSeen("task by guest", "closed true");
  }

  @Test
  void guestsAndTimersLoseNoTaskAndKeepTheOrder() throws Exception {
    int each = 5000;
    int[] next = new int[3];
    int[] total = {0}; // Plain memory: overlapping tasks would lose increments.
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (int i = 0; i < next.length; i++) {
      int producer = i;
      CompletableFuture<Void> end = new CompletableFuture<>();
      ends.add(end);
      Runnable submit =
          () -> {
            for (int n = 0; n < each; n++) {
              int number = n;
              runOrSubmit(() -> total[0] += next[producer]++ == number ? 1 : 0, number);
            }
            executor.execute(() -> end.complete(null));
          };
      scheduler.serial("producer").execute(submit);
    }
    CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)).get(60, TimeUnit.SECONDS);
    assertThat(total[0]).isEqualTo(next.length * each);
  }

  private void runOrSubmit(Runnable task, int number) {
    if (!executor.tryRun(task)) {
      executor.execute(task);
    }
    if (number % 100 == 0) {
      executor.schedule(Duration.ofNanos(50_000), () -> {});
    }
  }

  private void visit(Runnable task, BooleanSupplier goesOn) {
    Waits.until("the executor sleeps", () -> executor.tryRun(task, goesOn));
  }

  private Runnable note(String name) {
    return () -> {
      Thread now = Thread.currentThread();
      seen.add(name + " by " + (now == guest ? "guest" : now.getName()));
    };
  }

  private void awaitSeen(String... expected) {
    Waits.until("all tasks have run", () -> seen.size() >= expected.length);
    assertThat(seen).containsExactly(expected);
  }
}
