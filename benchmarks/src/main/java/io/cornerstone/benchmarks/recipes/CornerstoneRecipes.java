package io.cornerstone.benchmarks.recipes;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.ShardedCounter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Our recipes under the load of {@link RecipeComparison}, with the default settings except for the
 * timeout.
 */
public final class CornerstoneRecipes implements RecipeClient {
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Client client;
  private final Session session;
  private @Nullable SessionKeeper keeper;

  CornerstoneRecipes(String endpoint) {
    this.client =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(List.of(endpoint))
                .withCallTimeout(TIMEOUT)
                .withConnectTimeout(TIMEOUT));
    this.session = Session.open(client, TTL).join();
  }

  /** Runs the load for {@link RecipeComparison}. */
  public static void main(String[] arguments) {
    RecipeLoad.serve(CornerstoneRecipes::new);
  }

  @Override
  public Step lock(String name) {
    Mutex mutex = new Mutex(session, name);
    return () -> mutex.acquire().join().release().join();
  }

  @Override
  public Step lockOfThreads(String name) {
    CohortMutex mutex = new CohortMutex(session, name);
    return () -> mutex.acquire().join().release().join();
  }

  @Override
  public Step semaphore(String name, int permits) {
    Semaphore semaphore = new Semaphore(session, name, permits);
    return () -> semaphore.acquire().join().release().join();
  }

  @Override
  public Step counter(String name) {
    Counter counter = new Counter(client, name);
    return () -> counter.increment().join();
  }

  @Override
  public Step shardedCounter(String name, int clients) {
    ShardedCounter counter = new ShardedCounter(client, name, clients);
    return () -> counter.increment().join();
  }

  @Override
  public Step queue(String name) {
    WorkQueue<Bytes> queue = open(name);
    return () -> {
      queue.put(Bytes.EMPTY).join();
      queue.take().join().ack().join();
    };
  }

  @Override
  public Backlog backlog(String name) {
    WorkQueue<Bytes> queue = open(name);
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

  private WorkQueue<Bytes> open(String name) {
    keeper = SessionKeeper.start(client, TTL);
    return new WorkQueue<>(keeper, name, Codec.BYTES);
  }

  @Override
  public void campaign(String name) {
    new Election(client, name).campaign(session, "").join();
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
  public void follow(String name, Runnable onChange) {
    Cache<Bytes> cache = Cache.open(client, name + "/", Codec.BYTES);
    cache.ready().join();
    AutoCloseable unused = cache.listen(changes -> changes.forEach(change -> onChange.run()));
  }

  @Override
  public void close() {
    if (keeper != null) {
      keeper.close();
    }
    session.close();
    client.close();
  }
}
