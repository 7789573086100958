package io.cornerstone.benchmarks.curator;

import io.cornerstone.benchmarks.recipes.RecipeClient;
import io.cornerstone.benchmarks.recipes.RecipeLoad;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.cache.CuratorCacheListenerBuilder;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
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
  private final List<Closeable> recipes = new ArrayList<>();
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
    return hold(new InterProcessMutex(client, name));
  }

  @Override
  public Step readLock(String name) {
    return hold(new InterProcessReadWriteLock(client, name).readLock());
  }

  @Override
  public Step writeLock(String name) {
    return hold(new InterProcessReadWriteLock(client, name).writeLock());
  }

  @Override
  public Step locks(List<String> names) {
    return hold(new InterProcessMultiLock(client, names));
  }

  private static Step hold(InterProcessLock lock) {
    return () -> {
      lock.acquire();
      lock.release();
    };
  }

  /** An object of Curator serves one round, since it remembers that all have entered. */
  @Override
  public Step doubleBarrier(String name, int members) {
    return () -> {
      DistributedDoubleBarrier barrier = new DistributedDoubleBarrier(client, name, members);
      barrier.enter();
      barrier.leave();
    };
  }

  /**
   * The two parts of Curator's {@code GroupMember}, which has no listener, and would keep a cache
   * for each member.
   */
  @Override
  public Members group(String name) {
    AtomicInteger count = new AtomicInteger();
    return new Members() {
      @Override
      public Member join(byte[] value) {
        String path = name + "/" + count.getAndIncrement();
        PersistentNode node =
            new PersistentNode(client, CreateMode.EPHEMERAL, false, path, value) {
              @Override
              protected void deleteNode() {
                // The end of the session deletes all nodes at once.
              }
            };
        recipes.add(node);
        node.start();
        return next -> {
          node.waitForInitialCreate(CONNECT_MILLIS, TimeUnit.MILLISECONDS);
          node.setData(next);
        };
      }

      @Override
      public void listen(IntConsumer onSize) throws Exception {
        client.create().forPath(name); // Otherwise each of the first members would create it.
        AtomicInteger size = new AtomicInteger(-1); // The cache reports the parent too.
        fill(
            CuratorCache.build(client, name),
            changes(() -> onSize.accept(size.get()))
                .forCreates(node -> onSize.accept(size.incrementAndGet())));
      }
    };
  }

  /** Curator's {@code ServiceCache} is a {@link CuratorCache} too, and adds the cost of JSON. */
  @Override
  public Members service(String name) {
    return group(name);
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
        new FutureTask<>(() -> {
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
    recipes.add(joined);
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
    if (isNew) {
      client.create().forPath(name); // Otherwise each node would fail once, and create it.
    }
    CountDownLatch missing = new CountDownLatch(count);
    BackgroundCallback answered = (source, event) -> missing.countDown();
    for (int i = 0; i < count; i++) {
      String path = name + "/" + i;
      if (isNew) {
        client.create().inBackground(answered).forPath(path, value);
      } else {
        client.setData().inBackground(answered).forPath(path, value);
      }
    }
    missing.await();
  }

  @Override
  public void set(String node, byte[] value) throws Exception {
    client.setData().forPath(node, value);
  }

  @Override
  public Step follow(String name, Runnable onChange) throws InterruptedException {
    CuratorCache cache = CuratorCache.build(client, name);
    fill(cache, changes(onChange));
    return cache::close;
  }

  @Override
  public void followConfig(String node, Runnable onChange) throws InterruptedException {
    fill(
        CuratorCache.build(client, node, CuratorCache.Options.SINGLE_NODE_CACHE),
        changes(onChange));
  }

  private static CuratorCacheListenerBuilder changes(Runnable onChange) {
    return CuratorCacheListener.builder().forChanges((before, after) -> onChange.run());
  }

  private void fill(CuratorCache cache, CuratorCacheListenerBuilder listener)
      throws InterruptedException {
    CountDownLatch filled = new CountDownLatch(1);
    cache.listenable().addListener(listener.forInitialized(filled::countDown).build());
    recipes.add(cache);
    cache.start();
    filled.await();
  }

  @Override
  public void close() throws Exception {
    for (Closeable recipe : recipes) {
      recipe.close();
    }
    if (consumer != null && !consumer.cancel(true)) {
      consumer.get(); // It has failed during the measurement.
    }
    if (!recipes.isEmpty()) {
      awaitBackgroundCalls();
    }
    client.close();
  }

  /** Curator logs an error for each call that the close of its client cuts off. */
  private void awaitBackgroundCalls() throws Exception {
    CountDownLatch answered = new CountDownLatch(1);
    client.checkExists().inBackground((source, event) -> answered.countDown()).forPath("/");
    answered.await();
  }
}
