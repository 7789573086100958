package io.cornerstone.benchmarks.recipes;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.Counter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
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

  /** Runs the load; {@link RecipeComparison} passes the arguments. */
  public static void main(String[] arguments) throws Exception {
    RecipeLoad.run(endpoint -> () -> new CornerstoneRecipes(endpoint), arguments);
  }

  @Override
  public Step lock(String name) {
    Mutex mutex = new Mutex(session, name);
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
  public Step queue(String name) {
    keeper = SessionKeeper.start(client, TTL);
    WorkQueue<Bytes> queue = new WorkQueue<>(keeper, name, Codec.BYTES);
    return () -> {
      queue.put(Bytes.EMPTY).join();
      queue.take().join().ack().join();
    };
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
  public void write(String name, int from, int until, byte[] value) {
    CompletableFuture.allOf(
            IntStream.range(from, until)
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
