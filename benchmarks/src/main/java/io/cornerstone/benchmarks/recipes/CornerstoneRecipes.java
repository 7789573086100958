package io.cornerstone.benchmarks.recipes;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Registration;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.CoordinatedGroup;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceRegistration;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Our recipes under the load of {@link RecipeComparison}, with the default settings except for the
 * timeout. Each line uses the {@link Coordinator} if that has a call for it. It has none to take
 * single items or batches, none to add many members at once, and none for a cache. Subclasses
 * replace calls by those for Spring or Kotlin.
 */
public class CornerstoneRecipes implements RecipeClient {
  protected static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Coordinator coordinator;
  private final Client client;

  protected CornerstoneRecipes(String endpoint) {
    this(
        Coordinator.connect(
            ClientConfig.DEFAULT
                .withEndpoints(List.of(endpoint))
                .withCallTimeout(TIMEOUT)
                .withConnectTimeout(TIMEOUT)));
  }

  protected CornerstoneRecipes(Coordinator coordinator) {
    this.coordinator = coordinator;
    this.client = coordinator.client();
    CompletableFuture<Session> opened = new CompletableFuture<>();
    try (Registration _ = coordinator.sessions().onSession(opened::complete)) {
      opened.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  /** Runs the load for {@link RecipeComparison}. */
  public static void main(String[] arguments) {
    RecipeLoad.serve(CornerstoneRecipes::new);
  }

  @Override
  public Step lock(String name) {
    return hold(coordinator.lock(name));
  }

  @Override
  public Step lockOfThreads(String name) {
    return hold(coordinator.cohortLock(name));
  }

  @Override
  public Step semaphore(String name, int permits) {
    return hold(coordinator.semaphore(name, permits));
  }

  @Override
  public Step readLock(String name) {
    return hold(coordinator.readWriteLock(name).read());
  }

  @Override
  public Step writeLock(String name) {
    return hold(coordinator.readWriteLock(name).write());
  }

  @Override
  public Step locks(List<String> names) {
    return hold(coordinator.locks(names));
  }

  /** Returns a step that acquires a lock or a permit and releases it. */
  protected Step hold(CoordinatedAccess access) {
    return () -> access.run(TIMEOUT, hold -> {});
  }

  @Override
  public Step doubleBarrier(String name, int members) {
    CoordinatedDoubleBarrier barrier = coordinator.doubleBarrier(name, members);
    return () -> barrier.run(TIMEOUT, () -> {});
  }

  @Override
  public Members group(String name) {
    CoordinatedGroup group = coordinator.group(name);
    return new Members() {
      @Override
      public Member join(byte[] value) {
        Membership member = group.async().join(coordinator.sessions(), Bytes.of(value));
        return next -> member.update(Bytes.of(next));
      }

      @Override
      public void listen(IntConsumer onSize) throws InterruptedException {
        CountDownLatch read = new CountDownLatch(1);
        group.onChange(members -> {
          read.countDown();
          onSize.accept(members.size());
        });
        read.await();
      }
    };
  }

  @Override
  public Members service(String name) {
    return new Members() {
      private final Service<Bytes> service = new Service<>(client, name, Codec.BYTES);

      @Override
      public Member join(byte[] value) {
        ServiceRegistration<Bytes> own = service.register(coordinator.sessions(), Bytes.of(value));
        return next -> own.update(Bytes.of(next));
      }

      @Override
      public void listen(IntConsumer onSize) throws InterruptedException {
        coordinator.service(name, Codec.BYTES).onChange(all -> onSize.accept(all.size()));
      }
    };
  }

  @Override
  public Step counter(String name) {
    return coordinator.counter(name)::increment;
  }

  @Override
  public Step shardedCounter(String name, int clients) {
    return coordinator.shardedCounter(name, clients)::increment;
  }

  @Override
  public Step queue(String name) {
    CoordinatedQueue<Bytes> queue = coordinator.queue(name, Codec.BYTES);
    return () -> {
      queue.put(Bytes.EMPTY);
      queue.async().take().join().ack().join();
    };
  }

  @Override
  public Step producer(String name) {
    CoordinatedQueue<Bytes> queue = coordinator.queue(name, Codec.BYTES);
    return () -> queue.put(Bytes.EMPTY);
  }

  @Override
  public void consume(String name, Runnable onItem) {
    coordinator.queue(name, Codec.BYTES).onItem(1, item -> onItem.run());
  }

  @Override
  public Backlog backlog(String name) {
    WorkQueue<Bytes> queue = coordinator.queue(name, Codec.BYTES).async();
    return new Backlog() {
      @Override
      public void put(int count) {
        Stream.generate(() -> queue.put(Bytes.EMPTY))
            .limit(count)
            .toList()
            .forEach(CompletableFuture::join);
      }

      @Override
      public void take(int count) {
        int left = count;
        while (left > 0) {
          List<Delivery<Bytes>> batch = queue.takeBatch(left).join();
          queue.ackAll(batch).join();
          left -= batch.size();
        }
      }
    };
  }

  @Override
  public void campaign(String name) throws InterruptedException {
    CountDownLatch elected = new CountDownLatch(1);
    coordinator.lead(
        name,
        new LeaderTask.Listener() {
          @Override
          public void onElected(CoordinatedHold hold) {
            elected.countDown();
          }

          @Override
          public void onRevoked(CoordinatedHold hold) {}
        });
    elected.await();
  }

  @Override
  public int candidates(String name) {
    return new Election(client, name).candidates().join().size();
  }

  @Override
  public void write(String name, int count, byte[] value) {
    CompletableFuture.allOf(
            IntStream.range(0, count)
                .mapToObj(i -> client.kv().put(Bytes.of(name + "/" + i), Bytes.of(value)))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  @Override
  public void set(String node, byte[] value) {
    client.kv().put(Bytes.of(node), Bytes.of(value)).join();
  }

  @Override
  public void followConfig(String node, Runnable onChange) throws InterruptedException {
    coordinator.config(node, Codec.BYTES, Bytes.EMPTY).onChange(value -> onChange.run());
  }

  @Override
  public Step follow(String name, Runnable onChange) {
    Cache<Bytes> cache = Cache.open(client, name + "/", Codec.BYTES);
    cache.ready().join();
    AutoCloseable _ = cache.listen(changes -> changes.forEach(change -> onChange.run()));
    return cache::close;
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
