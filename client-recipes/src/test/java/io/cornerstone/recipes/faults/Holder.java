package io.cornerstone.recipes.faults;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** An instance whose work keeps a name until it is interrupted. */
final class Holder implements AutoCloseable {
  /** A test that waited for this TTL would run out of patience. */
  static final Duration LONG_TTL = Duration.ofMinutes(10);

  final Coordinator coordinator;
  final CompletableFuture<Void> interrupted = new CompletableFuture<>();

  /** Fails with the exception of a blocking call for a lock. */
  final CompletableFuture<CoordinatedHold> hold = new CompletableFuture<>();

  private final CountDownLatch end = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newCachedThreadPool();

  enum Kind {
    LOCK,
    TWO_LOCKS,
    WRITE_LOCK,
    PERMIT,
    LEADERSHIP,
    JOB
  }

  Holder(Coordinator coordinator) {
    this.coordinator = coordinator;
  }

  static Holder of(TestCluster cluster) {
    return of(cluster, "", LONG_TTL);
  }

  static Holder of(TestCluster cluster, String keyPrefix, Duration ttl) {
    return new Holder(
        Coordinator.connect(
            ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()).withKeyPrefix(keyPrefix),
            CoordinatorOptions.DEFAULT.withSessionTtl(ttl)));
  }

  Client client() {
    return coordinator.client();
  }

  /** Begins to contend for a name. */
  Holder wants(Kind kind, String name) {
    Duration wait = TestCluster.PATIENCE;
    threads.execute(() -> {
      try {
        switch (kind) {
          case LOCK -> coordinator.lock(name).run(wait, this::work);
          case TWO_LOCKS -> coordinator.locks(name, name + "-too").run(wait, this::work);
          case WRITE_LOCK -> coordinator.readWriteLock(name).write().run(wait, this::work);
          case PERMIT -> coordinator.semaphore(name, 1).run(wait, this::work);
          case LEADERSHIP -> coordinator.lead(name, this::work);
          case JOB ->
              coordinator.schedule(
                  name, Schedule.every(Duration.ofSeconds(1)), run -> work(run.hold()));
        }
      } catch (Exception e) {
        hold.completeExceptionally(e);
      }
    });
    return this;
  }

  private void work(CoordinatedHold held) throws InterruptedException {
    hold.complete(held);
    try {
      end.await();
    } catch (InterruptedException e) {
      interrupted.complete(null);
      throw e;
    }
  }

  CoordinatedHold awaitHold() {
    return hold.copy().orTimeout(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Override
  public void close() {
    end.countDown();
    coordinator.close();
    threads.shutdownNow();
  }
}
