package io.cornerstone.benchmarks.curator;

import io.cornerstone.benchmarks.recipes.RecipeClient;
import io.cornerstone.benchmarks.recipes.RecipeLoad;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;

/** Curator's recipes with the default settings. */
public final class CuratorRecipes implements RecipeClient {
  private static final int SESSION_MILLIS = 10_000;
  private static final int CONNECT_MILLIS = 15_000;

  private static final RetryPolicy RETRY_AT_ONCE = new RetryNTimes(Integer.MAX_VALUE, 0);

  private final CuratorFramework client;
  private @Nullable LeaderLatch latch;
  private @Nullable Future<Void> consumer;

  CuratorRecipes(String endpoint) throws InterruptedException {
    this.client =
        CuratorFrameworkFactory.newClient(
            endpoint, SESSION_MILLIS, CONNECT_MILLIS, new ExponentialBackoffRetry(100, 10));
    client.start();
    client.blockUntilConnected();
  }

  /** Runs the load for the comparison. */
  public static void main(String[] arguments) {
    RecipeLoad.serve(CuratorRecipes::new);
  }

  @Override
  public Step lock(String name) {
    InterProcessMutex mutex = new InterProcessMutex(client, name);
    return () -> {
      mutex.acquire();
      mutex.release();
    };
  }

  /** Curator has one kind of mutex, in which each thread contends with a node of its own. */
  @Override
  public Step lockOfThreads(String name) {
    return lock(name);
  }

  @Override
  public Step semaphore(String name, int permits) {
    InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(client, name, permits);
    return () -> semaphore.returnLease(semaphore.acquire());
  }

  /** Retries without a pause, which is the fastest that Curator can do here. */
  @Override
  public Step counter(String name) {
    DistributedAtomicLong counter = new DistributedAtomicLong(client, name, RETRY_AT_ONCE);
    return () -> {
      if (!counter.increment().succeeded()) {
        throw new IllegalStateException("the counter was not incremented");
      }
    };
  }

  /** Curator has no counter that spreads its writes. */
  @Override
  public Step shardedCounter(String name, int clients) {
    return counter(name);
  }

  /** Curator removes an item when it is taken, and loses it if its consumer dies then. */
  @Override
  public Step queue(String name) {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, name);
    return () -> {
      queue.offer(new byte[0]);
      queue.take();
    };
  }

  @Override
  public Step producer(String name) {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, name);
    return () -> queue.offer(new byte[0]);
  }

  @Override
  public void consume(String name, Runnable onItem) {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, name);
    FutureTask<Void> loop =
        new FutureTask<>(
            () -> {
              while (true) {
                queue.take();
                onItem.run();
              }
            });
    consumer = loop;
    new Thread(loop, "consumer").start();
  }

  /** Curator's queue has no calls for batches. The items have the names that it gives them. */
  @Override
  public Backlog backlog(String name) {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, name);
    return new Backlog() {
      @Override
      public void put(int count) throws Exception {
        queue.offer(new byte[0]); // Creates the parent.
        CountDownLatch missing = new CountDownLatch(count - 1);
        for (int i = 1; i < count; i++) {
          client
              .create()
              .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
              .inBackground((source, event) -> missing.countDown())
              .forPath(name + "/qn-", new byte[0]);
        }
        missing.await();
      }

      @Override
      public void take(int count) throws Exception {
        for (int i = 0; i < count; i++) {
          queue.take();
        }
      }
    };
  }

  @Override
  public void campaign(String name) throws Exception {
    LeaderLatch joined = new LeaderLatch(client, name);
    latch = joined;
    joined.start();
    joined.await();
  }

  @Override
  public int candidates(String name) throws Exception {
    return client.checkExists().forPath(name) == null
        ? 0
        : client.getChildren().forPath(name).size();
  }

  @Override
  public void write(String name, int count, byte[] value) throws Exception {
    boolean isNew = client.checkExists().forPath(name + "/0") == null;
    CountDownLatch missing = new CountDownLatch(count);
    BackgroundCallback answered = (source, event) -> missing.countDown();
    for (int i = 0; i < count; i++) {
      String path = name + "/" + i;
      if (isNew) {
        client.create().creatingParentsIfNeeded().inBackground(answered).forPath(path, value);
      } else {
        client.setData().inBackground(answered).forPath(path, value);
      }
    }
    missing.await();
  }

  @Override
  public void follow(String name, Runnable onChange) throws Exception {
    CountDownLatch filled = new CountDownLatch(1);
    CuratorCache cache = CuratorCache.build(client, name);
    cache
        .listenable()
        .addListener(
            CuratorCacheListener.builder()
                .forChanges((before, after) -> onChange.run())
                .forInitialized(filled::countDown)
                .build());
    cache.start();
    filled.await();
  }

  @Override
  public void close() throws Exception {
    if (latch != null) {
      latch.close();
    }
    if (consumer != null && !consumer.cancel(true)) {
      consumer.get(); // It has failed during the measurement.
    }
    client.close();
  }
}
