package io.cornerstone.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Work whose requests, responses and revisions exceed the limits of a member with 32 MiB. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SmallMemberIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int VALUES = 200;
  private static final Bytes VALUE = Bytes.of(new byte[50_000]);

  private final EmbeddedServer server =
      EmbeddedServer.start(
          ServerConfig.DEFAULT.withLimits(LimitConfig.DEFAULT.withMemoryBudgetBytes(32 << 20)));
  private final Client client = server.newClient(ClientConfig.DEFAULT.withCallTimeout(PATIENCE));

  @BeforeAll
  void storeTenMegabytes() {
    server.ready().join();
    for (int i = 0; i < VALUES; i++) {
      client.kv().put(Bytes.of("large/" + i), VALUE).join();
    }
  }

  @AfterAll
  void close() {
    client.close();
    server.close();
  }

  @Test
  void aBurstOfPutsSucceedsAndTheirDeletionReturnsAllValues() {
    IntStream.range(0, 400)
        .mapToObj(i -> client.kv().put(Bytes.of("burst/" + i), VALUE))
        .toList()
        .forEach(CompletableFuture::join);
    long revision = client.kv().get("burst/").join().revision();

    DeleteResult all =
        client.kv().delete(KeyRange.prefix("burst/"), DeleteOptions.DEFAULT.withPrevKv()).join();

    assertThat(all.deleted()).isEqualTo(400);
    assertThat(all.prevKvs().stream().filter(kv -> kv.value().equals(VALUE)).count())
        .isEqualTo(400);
    assertThat(all.header().revision()).isEqualTo(revision + 1);
  }

  @Test
  void aLargeGetIsServedAlsoInANamespace() {
    Keyspace large = Namespace.of(client, "large/");
    GetResult all = large.kv().get(KeyRange.all()).join();
    assertThat(all.count()).isEqualTo(VALUES);
    assertThat(all.more()).isFalse();
    assertThat(all.kvs().stream().map(kv -> kv.key().utf8()).toList())
        .isEqualTo(IntStream.range(0, VALUES).mapToObj(String::valueOf).sorted().toList());
    assertThat(all.kvs().stream().allMatch(kv -> kv.value().equals(VALUE))).isTrue();
  }

  @Test
  void aCacheOfLargeValuesBecomesReady() {
    try (Cache<Bytes> cache = Cache.open(client, "large/", Codec.BYTES)) {
      await("the cache", cache.ready()::isDone);
      assertThat(cache.snapshot().entries().size()).isEqualTo(VALUES);
    }
  }

  @Test
  void aWorkerTakesManyLargeItemsAtOnce() {
    Set<Integer> sizes = ConcurrentHashMap.newKeySet();
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofMinutes(5));
        WorkQueue<Bytes> queue = new WorkQueue<>(sessions, "jobs", Codec.BYTES)) {
      for (int i = 0; i < 20; i++) {
        queue.put(Bytes.of(new byte[700_000 + i])).join();
      }
      Worker.Handler<Bytes> failing =
          item -> {
            sizes.add(item.payload().size());
            throw new PermanentFailureException("for the dead letters");
          };
      try (Worker<Bytes> _ = Worker.start(queue, 32, failing)) {
        await("all items", () -> sizes.size() == 20 && queue.counts().join().dead() == 20);
      }
      assertThat(queue.deadLetters().first(100).join().size()).isEqualTo(20);
    }
  }

  @Test
  void followersContinueAfterTheDeletionOfALargeRange() {
    Set<Bytes> watched = ConcurrentHashMap.newKeySet();
    long start = client.kv().get("many/").join().revision() + 1;
    for (int i = 0; i < 45; i++) {
      client.kv().put("many/" + i + "k".repeat(100_000), "").join();
    }
    Service<String> service = new Service<>(client, "many", Codec.UTF8);
    try (Cache<Bytes> cache = Cache.open(client, "many/", Codec.BYTES).ready().join();
        ServiceView<String> view = service.discover().ready().join();
        Watcher watcher = follow(start, watched)) {
      await("the watcher", () -> watched.size() == 45);

      client.kv().delete(KeyRange.prefix("many/")).join();
      client.kv().put("many/next", "instance").join();

      await("the cache", () -> cache.get("many/next").isPresent());
      assertThat(cache.snapshot().entries().size()).isEqualTo(1);
      await("the view", () -> view.instances().equals(List.of("instance")));
      await("the watcher", () -> watched.equals(Set.of(Bytes.of("many/next"))));
      assertThat(watcher.ended()).isNotDone();
    }
  }

  @Test
  void aGroupContinuesAfterTheDeletionOfALargeRange() {
    for (int i = 0; i < 45; i++) {
      client.kv().put("group/" + i + "k".repeat(100_000), "").join();
    }
    Group group = new Group(client, "group");
    AtomicInteger members = new AtomicInteger(-1);
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofMinutes(5));
        Registration following = group.follow(all -> members.set(all.size()))) {
      await("the empty group", () -> members.get() == 0);

      client.kv().delete(KeyRange.prefix("group/")).join();

      try (Membership _ = group.join(sessions, Bytes.EMPTY)) {
        await("the member", () -> members.get() == 1);
      }
    }
  }

  private Watcher follow(long start, Set<Bytes> keys) {
    return client
        .watch()
        .prefix("many/")
        .from(start)
        .resyncAfterCompaction()
        .listen(event -> {
          if (event instanceof WatchEvent.Put) {
            keys.add(event.key());
          } else {
            keys.remove(event.key());
          }
        });
  }

  private static void await(String what, BooleanSupplier condition) {
    Polling.await(PATIENCE, what, condition);
  }
}
