package io.cornerstone.it.jvm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.Freshness;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;

/** The rows of {@link AnyThreadIT}: the calls that block, and a wait for each kind of future. */
final class BlockingCalls {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Schedule DAILY = Schedule.every(Duration.ofDays(1));
  private static final Codec<String> TEXT = Codec.UTF8;

  private final TestCluster cluster;
  private final Client client;
  private final Coordinator recipes;
  private final Path folder;
  private final Map<String, Call> calls = new LinkedHashMap<>();

  /** Gets a name that no other call uses. */
  interface Call {
    void run(String name) throws Exception;
  }

  BlockingCalls(TestCluster cluster, Client client, Coordinator recipes, Path folder) {
    this.cluster = cluster;
    this.client = client;
    this.recipes = recipes;
    this.folder = folder;
  }

  Map<String, Call> all() {
    addStages();
    addClient();
    addLocks();
    addWork();
    addQueues();
    addData();
    addFuturesOfRecipes();
    return calls;
  }

  private CompletableFuture<?> put(String name) {
    return client.kv().put(name, "v");
  }

  private void addStages() {
    calls.put("join", name -> put(name).join());
    calls.put("get", name -> put(name).get());
    calls.put("timed get", name -> put(name).get(1, MINUTES));
    calls.put("stage", name -> put(name).thenApply(any -> any).join());
    calls.put("async stage", name -> put(name).thenRunAsync(() -> {}).join());
    calls.put("composed stage", name -> put(name).thenCompose(any -> put(name)).join());
    calls.put("copy", name -> put(name).copy().join());
    calls.put("orTimeout", name -> put(name).orTimeout(1, MINUTES).join());
    calls.put("minimal", name -> put(name).minimalCompletionStage().toCompletableFuture().join());
  }

  private void addClient() {
    calls.put("connect and close", name -> cluster.newClient().close());
    calls.put("txn", name -> client.txn().then(Op.put(name, "v")).commit().join());
    calls.put("diagnose", name -> client.diagnose().join());
    calls.put("lease", name -> client.leases().grant(LONG).join());
    calls.put(
        "watcher",
        name -> {
          try (var watcher = client.watch().key(name).listen(batch -> {})) {
            watcher.created().join();
          }
        });
    calls.put(
        "cache",
        name -> {
          try (Cache<String> cache = Cache.open(client, name, TEXT)) {
            cache.ready().join().get(name, Freshness.linearizable()).join();
          }
        });
    calls.put("Stm.call", name -> Stm.of(client).call(tx -> tx.get(name)));
    calls.put("Stm.callAsync", name -> Stm.of(client).callAsync(tx -> tx.get(name)).join());
    calls.put("Stm.run", name -> Stm.of(client).run(tx -> tx.get(name)).join());
    calls.put("kit", name -> cluster.awaitLeader());
    calls.put(
        "server",
        name -> {
          try (var server = EmbeddedServer.start(ServerConfig.singleMember(folder.resolve(name)))) {
            server.ready().join();
            assertTimesOut(server.stopped());
          }
        });
  }

  private static void assertTimesOut(CompletableFuture<?> future) {
    assertThatThrownBy(() -> future.get(1, MILLISECONDS)).isInstanceOf(TimeoutException.class);
  }

  private void addLocks() {
    calls.put("lock.run", name -> recipes.lock(name).run(LONG, hold -> put(name + "=").join()));
    calls.put("lock.runIfFree", name -> recipes.lock(name).runIfFree(hold -> {}));
    calls.put("lock.tryAcquire", name -> recipes.lock(name).tryAcquire().orElseThrow().close());
    calls.put("lock.acquire", name -> recipes.lock(name).acquire(LONG).close());
    calls.put(
        "hold.write",
        name -> recipes.lock(name).run(LONG, hold -> hold.write(Op.put(name + "=", "v"))));
    calls.put(
        "asLock",
        name -> {
          Lock lock = recipes.lock(name).asLock();
          lock.lock();
          lock.unlock();
        });
    calls.put("locks", name -> recipes.locks(name + "a", name + "b").run(LONG, hold -> {}));
    calls.put("cohortLock", name -> recipes.cohortLock(name).run(LONG, hold -> {}));
    calls.put("read lock", name -> recipes.readWriteLock(name).read().run(LONG, hold -> {}));
    calls.put("write lock", name -> recipes.readWriteLock(name).write().run(LONG, hold -> {}));
    calls.put("semaphore", name -> recipes.semaphore(name, 2).run(LONG, hold -> {}));
    calls.put("once", name -> recipes.once(name, hold -> {}));
    calls.put("rateLimiter", name -> recipes.rateLimiter(name, 10, LONG).acquire());
    calls.put("doubleBarrier", name -> recipes.doubleBarrier(name, 1).run(LONG, () -> {}));
    calls.put(
        "barrier",
        name -> {
          recipes.barrier(name).raise();
          recipes.barrier(name).lower();
          recipes.barrier(name).await(LONG);
        });
  }

  private void addWork() {
    calls.put(
        "leader",
        name -> {
          try (var task = recipes.lead(name, hold -> Thread.sleep(LONG.toMillis()))) {
            task.awaitLeadership(LONG);
            recipes.leader(name);
            recipes.candidates(name);
          }
        });
    calls.put(
        "job",
        name -> {
          try (var job = recipes.schedule(name, DAILY, run -> {})) {
            job.runNow();
            job.status();
          }
        });
    calls.put(
        "timers",
        name -> {
          recipes.timers(name, TEXT).set("k", DAILY, "v");
          recipes.timers(name, TEXT).cancel("k");
        });
    calls.put(
        "partitions",
        name -> {
          recipes.partitions(name, 1, (partition, hold) -> Thread.sleep(LONG.toMillis())).close();
          recipes.ownerOfPartition(name, 0);
        });
    calls.put(
        "coordinator",
        name -> {
          try (Coordinator other = Coordinator.of(client)) {
            other.lock(name).run(LONG, hold -> {});
          }
        });
  }

  private void addQueues() {
    calls.put(
        "queue",
        name -> {
          var queue = recipes.queue(name, TEXT);
          queue.put("v");
          queue.counts();
          queue.deadLetters(1);
          queue.onItem(1, item -> {}).close();
        });
    calls.put(
        "queue.take",
        name -> {
          var queue = recipes.queue(name, TEXT);
          queue.put("v");
          queue.take().close();
        });
    calls.put(
        "queue.poll",
        name -> {
          var queue = recipes.queue(name, TEXT);
          assertThat(queue.poll(Duration.ofMillis(1))).isEmpty();
          queue.put("v");
          queue.poll(LONG).orElseThrow().ack().join();
        });
  }

  private void addData() {
    calls.put("counter", name -> recipes.counter(name).compareAndSet(0, 1));
    calls.put("counter.set", name -> recipes.counter(name).set(1));
    calls.put("shardedCounter", name -> recipes.shardedCounter(name, 2).increment());
    calls.put("config", name -> recipes.config(name, TEXT, "v").get());
    calls.put("service", name -> recipes.service(name, TEXT).register("v").close());
    calls.put("group", name -> recipes.group(name).join(Bytes.of("v")).close());
    calls.put("ephemeralKey", name -> recipes.ephemeralKey(name, TEXT, "v").close());
    calls.put("topic", name -> recipes.topic(name, TEXT).publish("v"));
    calls.put("onMessage", name -> recipes.topic(name, TEXT).onMessage(message -> {}).close());
  }

  private void addFuturesOfRecipes() {
    calls.put("Session", name -> Session.open(client).join().closeAsync().join());
    calls.put("Mutex", name -> recipes.lock(name).async().acquire().join().release().join());
    calls.put("Hold.lost", name -> recipes.lock(name).run(LONG, h -> assertTimesOut(h.lost())));
    calls.put(
        "Hold.callAsync",
        name -> recipes.lock(name).run(LONG, h -> h.callAsync(() -> client.diagnose()).join()));
    calls.put(
        "stage of a future that is done",
        name -> {
          var hold = recipes.lock(name).async().acquire().join();
          hold.release().join();
          hold.release().thenCompose(any -> put(name)).join();
        });
    calls.put(
        "Semaphore", name -> recipes.semaphore(name, 2).async().acquire(2).join().release().join());
    calls.put("Election", name -> new Election(client, name).leader().join());
    calls.put("Counter", name -> recipes.counter(name).async().increment().join());
    calls.put("Barrier", name -> recipes.barrier(name).async().await().join());
    calls.put("Topic", name -> recipes.topic(name, TEXT).async().publish("v").join());
    calls.put(
        "WorkQueue",
        name -> {
          var queue = recipes.queue(name, TEXT).async();
          queue.submit("v", ItemOptions.DEFAULT).join();
          queue.ackAll(queue.takeBatch(1).join()).join();
          queue.counts().join();
        });
  }
}
