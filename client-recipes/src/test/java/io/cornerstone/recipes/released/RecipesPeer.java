package io.cornerstone.recipes.released;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.DeadLetters;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.ShardedCounter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs on both versions of the recipes, so it may use only the API of the latest release. */
public final class RecipesPeer implements Peer {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** When a loader is collected, its Netty unregisters the native methods of the present one. */
  private static final Map<Path, URLClassLoader> LOADERS = new HashMap<>();

  private static final Duration TTL = Duration.ofMinutes(5);

  private final Client client;
  private final Session session;
  private final SessionKeeper sessions;
  private final Map<String, WorkQueue<String>> queues = new ConcurrentHashMap<>();
  private final Map<String, Counter> counters = new ConcurrentHashMap<>();

  public RecipesPeer(List<String> endpoints) {
    client =
        Client.connect(ClientConfig.DEFAULT.withEndpoints(endpoints).withCallTimeout(PATIENCE));
    session = get(Session.open(client, TTL));
    sessions = SessionKeeper.start(client, TTL);
  }

  /** Loads this class anew, on the jars of a built source tree. The server has the client. */
  static synchronized URLClassLoader loaderOf(Path tree) throws IOException {
    URLClassLoader loader = LOADERS.get(tree);
    if (loader == null) {
      loader = newLoader(tree);
      LOADERS.put(tree, loader);
    }
    return loader;
  }

  private static URLClassLoader newLoader(Path tree) throws IOException {
    Path recipes;
    try (Stream<Path> files = Files.list(tree.resolve("client-recipes/target"))) {
      recipes =
          files
              .filter(file -> file.toString().matches(".*(\\d|SNAPSHOT)\\.jar"))
              .findFirst()
              .orElseThrow(() -> new IOException("no jar of the recipes in " + tree));
    }
    URL[] path = {
      recipes.toUri().toURL(),
      tree.resolve("cli/target/cornerstone-server.jar").toRealPath().toUri().toURL(),
      RecipesPeer.class.getProtectionDomain().getCodeSource().getLocation()
    };
    return new URLClassLoader(path, ClassLoader.getPlatformClassLoader()) {
      @Override
      protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith(Peer.class.getName()) ? Class.forName(name) : super.findClass(name);
      }
    };
  }

  static <T> T get(CompletableFuture<T> future) {
    return future.copy().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  static Held held(Hold hold) {
    return new Held(hold.fencingToken(), hold::close);
  }

  @Override
  public CompletableFuture<Held> acquire(Kind kind, String name) {
    CompletableFuture<? extends Hold> hold =
        switch (kind) {
          case MUTEX -> new Mutex(session, name).acquire();
          case READER -> new ReadWriteLock(session, name).acquireRead();
          case WRITER -> new ReadWriteLock(session, name).acquireWrite();
          case PERMIT -> new Semaphore(session, name, 3).acquire();
          case LEADER -> new Election(client, name).campaign(session, "me");
        };
    return hold.thenApply(RecipesPeer::held);
  }

  @Override
  public Optional<Held> tryAcquire(Kind kind, String name) {
    Optional<? extends Hold> hold =
        switch (kind) {
          case MUTEX, LEADER -> get(new Mutex(session, name).tryAcquire()); // The same keys.
          case READER -> get(new ReadWriteLock(session, name).tryAcquireRead());
          case WRITER -> get(new ReadWriteLock(session, name).tryAcquireWrite());
          case PERMIT -> get(new Semaphore(session, name, 3).tryAcquire());
        };
    return hold.map(RecipesPeer::held);
  }

  @Override
  public CompletableFuture<String> holdUntilAsked(String name) {
    Hold hold = get(new Mutex(session, name).acquire());
    CompletableFuture<String> reason = new CompletableFuture<>();
    hold.onReleaseRequested(request -> reason.complete(request.reason()));
    return reason.thenCompose(text -> hold.release().thenApply(outcome -> text));
  }

  @Override
  public boolean requestRelease(String name, String reason) {
    return get(new Mutex(session, name).requestRelease(reason, TTL));
  }

  @Override
  public long leaderToken(String name) {
    return get(new Election(client, name).leader()).orElseThrow().fencingToken();
  }

  private WorkQueue<String> queue(String name) {
    QueueOptions options = QueueOptions.DEFAULT.withDeliveriesMax(2);
    return queues.computeIfAbsent(name, n -> new WorkQueue<>(sessions, n, Codec.UTF8, options));
  }

  @Override
  public void put(String queue, String payload, int priority, Duration delay) {
    get(queue(queue).put(payload, ItemOptions.DEFAULT.withPriority(priority).withDelay(delay)));
  }

  @Override
  public String putOnce(String queue, String payload, String key) {
    return get(queue(queue).submit(payload, ItemOptions.DEFAULT.withDeduplicationKey(key)));
  }

  @Override
  public boolean cancel(String queue, String itemId) {
    return get(queue(queue).cancel(itemId));
  }

  @Override
  public CompletableFuture<Item> take(String queue) {
    return queue(queue)
        .take()
        .thenApply(item ->
            new Item(
                item.payload(), item.deliveries(), () -> get(item.ack()), () -> get(item.nack())));
  }

  @Override
  public List<Long> counts(String queue) {
    QueueCounts counts = get(queue(queue).counts());
    return List.of(counts.waiting(), counts.taken(), counts.delayed(), counts.dead());
  }

  SessionKeeper sessions() {
    return sessions;
  }

  void failNext(String queue, Throwable cause) {
    get(get(queue(queue).take()).fail(cause));
  }

  @Override
  public List<String> replayDead(String queue) {
    DeadLetters<String> dead = queue(queue).deadLetters();
    List<String> payloads = get(dead.first(10)).stream().map(DeadLetter::payload).toList();
    get(dead.replayFirst(Long.MAX_VALUE));
    return payloads;
  }

  private Counter counter(String name) {
    return counters.computeIfAbsent(name, n -> new Counter(client, n));
  }

  @Override
  public CompletableFuture<Long> add(String counter, long delta) {
    return counter(counter).add(delta);
  }

  @Override
  public long count(String counter) {
    return get(counter(counter).get());
  }

  @Override
  public long addSharded(String counter, long delta) {
    ShardedCounter sharded = new ShardedCounter(client, counter, 4);
    get(sharded.add(delta));
    return get(sharded.get());
  }

  @Override
  public void register(String service, String instance) {
    get(new Service<>(client, service, Codec.UTF8).register(sessions, instance).registered());
  }

  @Override
  public List<String> instances(String service) {
    try (ServiceView<String> view = new Service<>(client, service, Codec.UTF8).discover()) {
      return get(view.ready()).instances();
    }
  }

  @Override
  public void expire() {
    get(client.leases().revoke(sessions.current().orElseThrow().leaseId()));
    get(client.leases().revoke(session.leaseId()));
  }

  @Override
  public void close() {
    queues.values().forEach(WorkQueue::close);
    sessions.close();
    session.close();
    client.close();
  }
}
