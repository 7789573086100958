package io.cornerstone.recipes.queue;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a worker offers a rejected item to its executor again, and when that item fails. */
class RejectedHandlerSimulationTest {
  /** An item that has failed stays delayed until the end of a test. */
  private static final QueueOptions PLAIN =
      QueueOptions.DEFAULT.withBackoff(Duration.ofHours(1), Duration.ofHours(1));

  private static final QueueOptions AHEAD = PLAIN.withPrefetch(8);
  private static final QueueCounts NONE_FAILED = new QueueCounts(0, 0, 0, 0);

  /** An executor without a queue, which notes the time of each rejection. */
  private static final class Pool implements Executor {
    final QueueRig rig;
    final Environment environment;
    final List<Long> rejections = new ArrayList<>();
    final List<Integer> deliveries = new ArrayList<>();
    int free = 1;

    /** A thread stays busy for this time after its task. */
    Duration returnTime = Duration.ofDays(1);

    Pool(QueueRig rig) {
      this.rig = rig;
      this.environment = Environment.of(rig.client);
    }

    @Override
    public void execute(Runnable task) {
      if (free == 0) {
        rejections.add(environment.nanos());
        throw new RejectedExecutionException("all threads are busy");
      }
      free--;
      environment
          .threads("pool")
          .execute(() -> {
            task.run();
            environment.after(returnTime, () -> free++);
          });
    }

    Worker<String> startWorker(int concurrency, int items) {
      put(items);
      return Worker.start(
          rig.queue,
          concurrency,
          this,
          item -> {
            deliveries.add(item.deliveries());
            return List.of();
          });
    }

    void put(int items) {
      for (int i = 0; i < items; i++) {
        rig.await(rig.queue.put("item"));
      }
    }

    QueueCounts countsAfter(int seconds) {
      rig.world.advance(Duration.ofSeconds(seconds));
      return rig.await(rig.queue.counts());
    }

    /** The time from the first rejection to the last. */
    Duration span() {
      return Duration.ofNanos(rejections.getLast() - rejections.get(0));
    }
  }

  private static void run(QueueOptions options, Consumer<Pool> test) {
    QueueRig.run(options, rig -> test.accept(new Pool(rig)));
  }

  private static QueueCounts failed(int items) {
    return new QueueCounts(0, 0, items, 0);
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "1, 300", "4, 50"})
  void itemsWaitForAThreadThatIsOnItsWayBackAndLoseNoDelivery(int threads, int returnMillis) {
    run(
        AHEAD,
        pool -> {
          pool.free = threads;
          pool.returnTime = ofMillis(returnMillis);
          pool.startWorker(threads, 30);

          assertThat(pool.countsAfter(30)).isEqualTo(NONE_FAILED);
          assertThat(pool.deliveries).hasSize(30).containsOnly(1);
          assertThat(pool.rejections).isNotEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 60, Long.MAX_VALUE / 1_000_000_000})
  void theItemFailsAfterASecond(long timeoutSeconds) {
    run(
        timeoutSeconds == 0 ? AHEAD : AHEAD.withTimeout(Duration.ofSeconds(timeoutSeconds)),
        pool -> {
          pool.startWorker(1, 2);

          assertThat(pool.countsAfter(5)).isEqualTo(failed(1));
          assertThat(pool.span()).isBetween(ofMillis(500), ofMillis(1_000));
        });
  }

  @Test
  void handlersThatEndLaterDoNotExtendTheSecond() {
    run(
        AHEAD,
        pool -> {
          pool.free = 3;
          pool.put(4);
          // Three handlers end after 0, 0.8 and 1.6 seconds, and the fourth item gets no thread.
          Worker.start(
              pool.rig.queue,
              3,
              pool,
              item -> {
                Duration run = ofMillis(800L * pool.deliveries.size());
                pool.deliveries.add(item.deliveries());
                Deadline.after(run, pool.rig.client).await(new CompletableFuture<>());
                return List.of();
              });

          assertThat(pool.countsAfter(5)).isEqualTo(failed(1));
          assertThat(pool.span()).isBetween(ofMillis(500), ofMillis(1_000));
        });
  }

  @Test
  void theItemFailsAfterItsTimeout() {
    run(
        AHEAD.withTimeout(ofMillis(300)),
        pool -> {
          pool.startWorker(1, 2);

          assertThat(pool.countsAfter(5)).isEqualTo(failed(1));
          assertThat(pool.span()).isBetween(ofMillis(150), ofMillis(300));
        });
  }

  @Test
  void theItemFailsAtACloseAndIsNotOfferedAgain() {
    run(
        AHEAD,
        pool -> {
          Worker<String> worker = pool.startWorker(1, 2);
          pool.rig.world.await("a repeated offer", () -> pool.rejections.size() > 1);

          CompletableFuture<Void> closed = worker.closeAsync();
          pool.free = 1;
          pool.rig.await(closed);

          assertThat(pool.rig.await(pool.rig.queue.counts())).isEqualTo(failed(1));
          assertThat(pool.deliveries).hasSize(1);
        });
  }

  @Test
  void anExecutorThatAlwaysRejectsGetsEachItemOnce() {
    run(
        AHEAD,
        pool -> {
          pool.free = 0;
          pool.startWorker(1, 10);

          assertThat(pool.countsAfter(5)).isEqualTo(failed(10));
          assertThat(pool.rejections).hasSize(10);
        });
  }

  @Test
  void anItemThatComesLongAfterTheLastHandlerIsOfferedOnce() {
    run(
        AHEAD,
        pool -> {
          pool.startWorker(1, 1);
          assertThat(pool.countsAfter(3)).isEqualTo(NONE_FAILED);
          pool.put(1);

          assertThat(pool.countsAfter(5)).isEqualTo(failed(1));
          assertThat(pool.rejections).hasSize(1);
        });
  }

  @Test
  void withoutAPrefetchAnItemIsOfferedOnce() {
    run(
        PLAIN,
        pool -> {
          pool.startWorker(1, 2);

          assertThat(pool.countsAfter(5)).isEqualTo(failed(1));
          assertThat(pool.rejections).hasSize(1);
        });
  }

  @Test
  void anotherExceptionOfTheExecutorFailsTheItemAtOnce() {
    run(
        AHEAD,
        pool -> {
          Executor broken =
              task -> {
                try {
                  pool.execute(task);
                } catch (RejectedExecutionException e) {
                  throw new IllegalStateException(e);
                }
              };
          pool.put(2);
          Worker.start(pool.rig.queue, 1, broken, item -> List.of());

          assertThat(pool.countsAfter(5)).isEqualTo(failed(1));
          assertThat(pool.rejections).hasSize(1);
        });
  }
}
