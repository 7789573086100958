package io.cornerstone.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.request.PendingRead;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The test plays the threads: it says whose task runs, also while another one is in the middle. */
class ReadersTest {
  private final List<ManualExecutor> threads = new ArrayList<>();
  private final Readers readers =
      new Readers(
          "m",
          new Scheduler() {
            @Override
            public SerialExecutor serial(String name) {
              final ManualExecutor thread = new ManualExecutor();
              threads.add(thread);
              return thread;
            }

            @Override
            public void close() {}
          },
          fault -> {
            throw new AssertionError(fault);
          });

  private static final class ManualExecutor implements SerialExecutor {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isBusy;

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}

    private void runAll() {
      while (!isBusy && !tasks.isEmpty()) {
        isBusy = true;
        tasks.remove().run();
        isBusy = false;
      }
    }
  }

  private void runFreeThreads() {
    threads.forEach(ManualExecutor::runAll);
  }

  private CompletableFuture<String> read(Supplier<String> computation) {
    final CompletableFuture<String> result = new CompletableFuture<>();
    readers.run(new PendingRead<>(PendingRead.Place.READER, computation, 0, result));
    return result;
  }

  @Test
  void aLongReadHoldsUpNoOther() {
    final List<CompletableFuture<String>> others = new ArrayList<>();
    final CompletableFuture<String> longRead =
        read(() -> {
          for (int i = 0; i < 10; i++) {
            others.add(read(() -> "short"));
          }
          runFreeThreads();
          assertThat(others).allMatch(CompletableFuture::isDone);
          return "long";
        });
    runFreeThreads();
    assertThat(longRead).isCompletedWithValue("long");
  }

  @Test
  void aReadWithoutACallerDoesNotRun() {
    final List<String> ran = new ArrayList<>();
    final CompletableFuture<String> givenUp = read(() -> String.valueOf(ran.add("given up")));
    final CompletableFuture<String> wanted = read(() -> String.valueOf(ran.add("wanted")));
    givenUp.cancel(false);
    runFreeThreads();
    assertThat(wanted).isCompleted();
    assertThat(ran).containsExactly("wanted");
  }

  @Test
  void readsThatComeWhileAllThreadsAreAwakeAreServed() {
    final List<CompletableFuture<String>> all = new ArrayList<>();
    for (int i = 0; i < 5 * Readers.THREADS; i++) {
      all.add(read(() -> ""));
    }
    threads.get(0).runAll();
    assertThat(all).allMatch(CompletableFuture::isDone);
    runFreeThreads();
    final CompletableFuture<String> next = read(() -> "next");
    runFreeThreads();
    assertThat(next).isCompletedWithValue("next");
  }
}
