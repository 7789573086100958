package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheEntry;
import io.cornerstone.client.cache.CacheState;
import io.cornerstone.client.cache.Freshness;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.recipes.sync.CountDown;
import io.cornerstone.recipes.sync.Counter;
import io.cornerstone.recipes.sync.IdGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Everything that copies or awaits keys and needs no session, before and after a disaster. */
final class Mirrors {
  private static final Map<String, String> SAVED =
      Map.of("svc/a", "host-a", "svc/b", "host-b", "svc/same", "host-same");
  private static final Map<String, String> LOST =
      Map.of("svc/a", "bad-host", "svc/c", "host-c", "svc/same", "host-same");

  /** More than the clients write after a restore, so that the revision stays lower. */
  private static final int LOST_WRITES = 120;

  private final Stage stage;
  private final Client app;
  private final Client admin;
  private final Map<String, String> copy = new ConcurrentSkipListMap<>();
  private final List<String> resynced = new CopyOnWriteArrayList<>();
  private final List<String> cacheResynced = new CopyOnWriteArrayList<>();
  private final CompletableFuture<WatchEnd> topicEnd = new CompletableFuture<>();
  private final Watcher plain;
  private final Cache<String> cache;
  private final LiveConfig<String> config;
  private final ServiceView<String> view;
  private final RevisionGuard guard;
  private final IdGenerator ids;
  private final CompletableFuture<Void> latch;
  private CompletableFuture<Void> barrier = new CompletableFuture<>();
  private long lastId;

  Mirrors(Stage stage) {
    this.stage = stage;
    this.app = stage.newClient();
    this.admin = stage.newClient();
    new TreeMap<>(SAVED).forEach(this::put);
    put("limit", "good");
    plain = app.watch().prefix("svc/").listen(event -> {});
    app.watch().prefix("svc/").from(1).resyncAfterCompaction().listen(this::follow);
    cache = stage.await("a cache", Cache.open(Namespace.of(app, "s"), "vc/", Codec.UTF8).ready());
    cache.listen(changes ->
        changes.stream()
            .filter(change -> change.resynced())
            .forEach(change -> cacheResynced.add("s" + change.key().utf8())));
    config = stage.await("a value", LiveConfig.open(app, "limit", Codec.UTF8).ready());
    view = stage.await("a view", new Service<>(app, "svc", Codec.UTF8).discover().ready());
    guard = RevisionGuard.ordered(stage.newClient());
    ids = new IdGenerator(app, "ids", 1);
    latch = new CountDown(app, "latch").await();
    new Topic<>(app, "news", Codec.UTF8).subscribeFrom(1, new Subscriber());
    stage.await("a watcher", plain.created());
  }

  /** Makes the changes that the disaster undoes. */
  void afterBackup() {
    stage.await("a barrier", new Barrier(admin, "barrier").raise());
    barrier = new Barrier(app, "barrier").await();
    for (int i = 0; i < 3; i++) {
      lastId = stage.await("an id", ids.next());
    }
    stage.await("a count", new Counter(admin, "count").add(5));
    stage.await(
        "many writes",
        CompletableFuture.allOf(
            IntStream.range(0, LOST_WRITES)
                .mapToObj(i -> admin.kv().put("filler", "x"))
                .toArray(CompletableFuture<?>[]::new)));
    put("limit", "bad");
    put("svc/a", "bad-host");
    put("svc/c", "host-c");
    stage.await("a deletion", admin.kv().delete("svc/b"));
    stage.await("a guarded read", guard.kv().get("limit"));
    awaitCopiesOf(LOST);
    stage.await("the bad value", () -> config.get().equals("bad"));
    resynced.clear();
    cacheResynced.clear();
  }

  void check(Disaster disaster) {
    Map<String, String> stored = disaster == Disaster.WIPE ? Map.of() : SAVED;
    checkFreshRead(Optional.ofNullable(stored.get("svc/a")));
    checkEnd(disaster, stage.await("the end of a plain watcher", plain.ended()));
    checkEnd(disaster, stage.await("the end of a subscription", topicEnd));
    awaitCopiesOf(stored);
    List<String> difference =
        List.of("svc/a", "svc/c", disaster == Disaster.WIPE ? "svc/same" : "svc/b");
    stage.await("the cache's listener", () -> cacheResynced.size() >= difference.size());
    assertThat(cacheResynced).containsExactlyInAnyOrderElementsOf(difference);
    assertThat(resynced).containsExactlyInAnyOrderElementsOf(difference);
    if (disaster != Disaster.WIPE) { // It keeps the last value of a key that is gone.
      stage.await("the restored configuration", () -> config.get().equals("good"));
    }
    GetOptions cheap = GetOptions.DEFAULT.withSerializable();
    stage.await("a guarded read", guard.kv().get(Codec.UTF8.encode("limit"), cheap));
    stage.await("a barrier that is gone", barrier);
    assertThat(stage.await("an id", ids.next())).isGreaterThan(lastId);
    assertThat(stage.await("a count", new Counter(app, "count").increment())).isEqualTo(1);
    checkLaterChanges(stored);
  }

  /** The read may fail while the cluster starts, but must not return what was lost. */
  private void checkFreshRead(Optional<String> expected) {
    for (int attempt = 0; attempt < 20; attempt++) {
      var read = cache.get("vc/a", Freshness.linearizable());
      stage.await("a linearizable read", read::isDone);
      if (!read.isCompletedExceptionally()) {
        assertThat(read.join().map(CacheEntry::value)).as("a fresh read").isEqualTo(expected);
        return;
      }
    }
    throw new AssertionError("linearizable reads of the cache keep failing");
  }

  private static void checkEnd(Disaster disaster, WatchEnd end) {
    if (disaster == Disaster.RAISED_RESTORE) {
      assertThat(end).isInstanceOf(WatchEnd.Compacted.class);
    } else {
      assertThat(end)
          .isInstanceOfSatisfying(
              WatchEnd.Refused.class, refused -> assertThat(refused.isHistoryChange()).isTrue());
    }
  }

  private void checkLaterChanges(Map<String, String> stored) {
    put("svc/z", "host-z");
    put("limit", "new");
    Map<String, String> later = new TreeMap<>(stored);
    later.put("svc/z", "host-z");
    awaitCopiesOf(later);
    stage.await("the new configuration", () -> config.get().equals("new"));
    stage.await("a start", new CountDown(admin, "latch").start(1));
    stage.await("an event", new CountDown(admin, "latch").countDown());
    stage.await("the latch", latch);
  }

  private void awaitCopiesOf(Map<String, String> stored) {
    List<String> values = List.copyOf(new TreeMap<>(stored).values());
    stage.await("a resyncing watcher with " + values, () -> copy.equals(stored));
    stage.await("a service view with " + values, () -> view.instances().equals(values));
    stage.await(
        "a current cache with " + values,
        () ->
            cache.state() instanceof CacheState.Current
                && cache.snapshot().entries().values().stream()
                    .map(CacheEntry::value)
                    .toList()
                    .equals(values));
  }

  private void put(String key, String value) {
    stage.await("a put", admin.kv().put(key, value));
  }

  private void follow(WatchEvent event) {
    if (event.isSynthetic()) {
      resynced.add(event.key().utf8());
    }
    if (event instanceof WatchEvent.Put put) {
      copy.put(put.key().utf8(), put.kv().value().utf8());
    } else {
      copy.remove(event.key().utf8());
    }
  }

  private final class Subscriber implements Topic.Subscriber<String> {
    @Override
    public void onMessage(String message, long revision) {}

    @Override
    public void onEnded(WatchEnd end) {
      topicEnd.complete(end);
    }
  }
}
