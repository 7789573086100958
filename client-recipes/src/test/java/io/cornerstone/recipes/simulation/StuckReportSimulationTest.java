package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Work is stuck only in code of the user, and not while a recipe waits for the cluster. */
class StuckReportSimulationTest {
  private static final String STUCK = "still runs";

  /** Obeys its interrupt, and cleans up for half a second. */
  private static void obey(Pair pair, CompletableFuture<Void> begun) throws InterruptedException {
    begun.complete(null);
    try {
      hang(pair.anna);
    } finally {
      cleanUp(pair);
    }
  }

  private static void cleanUp(Pair pair) {
    Deadline.after(SECOND.dividedBy(2), pair.anna.client())
        .awaitUninterruptibly(new CompletableFuture<>());
  }

  private static void handle(Pair pair, QueueOptions options, Pair.Step handler) throws Exception {
    CoordinatedQueue<String> queue = pair.anna.queue("exports", Codec.UTF8, options);
    queue.put("item");
    queue.onItem(1, item -> handler.run());
  }

  private static List<String> reportsInOutage(Pair pair, CompletableFuture<Void> begun) {
    pair.world.await(begun);
    try (CapturedLog log = new CapturedLog()) {
      pair.world.isolate(pair.annasProcess);
      pair.world.advance(WAIT.multipliedBy(2));
      return log.lines(STUCK);
    }
  }

  @Test
  void aHandlerIsNotStuckInTheReleaseOfItsLocks() {
    Pair.run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      handle(
          pair,
          QueueOptions.DEFAULT,
          () ->
              pair.anna
                  .lock("a")
                  .run(
                      WAIT,
                      lock -> pair.anna.semaphore("b", 2).run(WAIT, one -> obey(pair, begun))));
      assertThat(reportsInOutage(pair, begun)).isEmpty();
    });
  }

  @Test
  void aHandlerIsNotStuckInACloseAfterItsTimeout() {
    Pair.run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      handle(
          pair,
          QueueOptions.DEFAULT.withTimeout(Duration.ofSeconds(2)),
          () -> {
            try (Hold _ = pair.anna.lock("a").acquire(WAIT)) {
              obey(pair, begun);
            }
          });
      assertThat(reportsInOutage(pair, begun)).isEmpty();
    });
  }

  @Test
  void aTaskIsNotStuckInItsLastCheckpoint() {
    Pair.run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      pair.anna.partitions(
          "p",
          1,
          (partition, hold) -> {
            try {
              obey(pair, begun);
            } finally {
              hold.saveCheckpoint(Bytes.of("last"));
            }
          });
      assertThat(reportsInOutage(pair, begun)).isEmpty();
    });
  }

  @Test
  void onRevokedIsNotStuckInItsLastCheckpoint() {
    Pair.run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      Partitions share =
          pair.anna.partitions(
              "p",
              1,
              new Partitions.Listener() {
                @Override
                public void onAssigned(int partition, PartitionHold hold) {
                  begun.complete(null);
                }

                @Override
                public void onRevoked(int partition, PartitionHold hold) {
                  cleanUp(pair);
                  hold.saveCheckpoint(Bytes.of("last"));
                }
              });
      pair.world.await(begun);
      var _ = onThread(pair.anna, share::close);
      assertThat(reportsInOutage(pair, begun)).isEmpty();
    });
  }

  @Test
  void workIsNotStuckInAnInnerReleaseAfterItsHoldTimeout() {
    Pair.run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      var outer = pair.anna.lock("a").withHoldTimeout(Duration.ofSeconds(2));
      var _ =
          onThread(
              pair.anna,
              () -> outer.run(WAIT, a -> pair.anna.lock("b").run(WAIT, b -> obey(pair, begun))));
      assertThat(reportsInOutage(pair, begun)).isEmpty();
    });
  }

  @Test
  void aHandlerThatHangsAfterTheReleaseIsStuck() {
    Pair.run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      handle(
          pair,
          QueueOptions.DEFAULT,
          () -> {
            try {
              pair.anna.lock("a").run(WAIT, hold -> obey(pair, begun));
            } finally {
              blockUntil(pair.anna, new CompletableFuture<>());
            }
          });
      assertThat(reportsInOutage(pair, begun)).hasSize(1);
    });
  }
}
