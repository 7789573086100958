package io.cornerstone.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheState;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Another client has taken all the memory that the server has for watchers. */
@Timeout(120)
class RefusedWatchersIT {
  private static final Duration TTL = Duration.ofMinutes(5);

  /** So long that its watcher does not fit into the room that a finished call has left. */
  private static final String QUEUE = "q".repeat(8000);

  private static final String LINE = QUEUE + "/waiting/takers/";

  private final EmbeddedServer server =
      EmbeddedServer.start(
          ServerConfig.DEFAULT.withLimits(LimitConfig.DEFAULT.withMemoryBudgetBytes(16 << 20)));
  private final Client client = server.newClient();

  @BeforeEach
  void awaitServer() throws Exception {
    server.ready().get();
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void holdsStayAndWaitsEnd() throws Exception {
    fillWatchers(client);
    try (Session session = Session.open(client, TTL).get();
        SessionKeeper keeper = SessionKeeper.start(client, TTL);
        WorkQueue<Bytes> queue = new WorkQueue<>(keeper, QUEUE, Codec.BYTES)) {
      CompletableFuture<Delivery<Bytes>> item = queue.take();
      Hold first = new Mutex(session, "lock").acquire().get();
      CompletableFuture<LossCause> lost = first.lost();
      CompletableFuture<Hold> second = new Mutex(session, "lock").acquire();

      Hold other = new Mutex(session, "other").acquire().get();
      CompletableFuture<LossCause> deleted = other.lost();
      client.kv().delete(other.key()).get();
      assertThat(deleted.get()).isEqualTo(LossCause.KEY_DELETED);

      assertThat(lost).isNotDone();
      assertThat(first.release().get()).isEqualTo(ReleaseOutcome.RELEASED);
      queue.put(Bytes.of("item")).get();
      assertThat(second.get().isHeld()).isTrue();
      assertThat(item.get().payload()).isEqualTo(Bytes.of("item"));
    }
  }

  @Test
  void cachesAndSubscribersContinueOnceThereIsRoom() throws Exception {
    List<Watcher> others = fillWatchers(client);
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    Topic<String> topic = new Topic<>(client, QUEUE, Codec.UTF8);
    long revision = topic.publish("first").get();
    try (Registration _ = topic.subscribeFrom(revision, (text, at) -> received.add(text));
        Cache<String> cache = Cache.open(client, QUEUE, Codec.UTF8)) {
      Polling.await(
          Duration.ofMinutes(1), "a stale cache", () -> cache.state() instanceof CacheState.Stale);
      topic.publish("second").get();
      others.forEach(Watcher::close);

      assertThat(List.of(received.take(), received.take())).containsExactly("first", "second");
      Polling.await(
          Duration.ofMinutes(1),
          "the change in the cache",
          () -> cache.get(QUEUE).orElseThrow().value().equals("second"));
    }
  }

  @Test
  void aWaitingConsumerJoinsTheLineOnce() throws Exception {
    BlockingQueue<String> written = new LinkedBlockingQueue<>();
    Watch line = client.watch().prefix(LINE).withoutDeletes();
    line.listen(event -> written.add(event.key().utf8())).created().get();
    fillWatchers(client);
    try (SessionKeeper keeper = SessionKeeper.start(client, TTL);
        WorkQueue<Bytes> queue = new WorkQueue<>(keeper, QUEUE, Codec.BYTES)) {
      CompletableFuture<Delivery<Bytes>> item = queue.take();
      assertThat(written.take()).startsWith(LINE);

      // The item is due only after the consumer has polled.
      queue.put(Bytes.of("item"), ItemOptions.DEFAULT.withDelay(Duration.ofMillis(1500))).get();
      assertThat(item.get().payload()).isEqualTo(Bytes.of("item"));

      client.kv().put(LINE + "end", "").get();
      assertThat(written.take()).isEqualTo(LINE + "end");
    }
  }

  @Test
  void aConsumerFarBehindJoinsAgainAndFollowsOnceThereIsRoom() throws Exception {
    BlockingQueue<Long> joined = new LinkedBlockingQueue<>();
    Watch line = client.watch().prefix(LINE).withoutDeletes();
    line.listen(event -> joined.add(event.modRevision())).created().get();
    List<Watcher> others = fillWatchers(client);
    try (SessionKeeper keeper = SessionKeeper.start(client, TTL);
        WorkQueue<Bytes> queue = new WorkQueue<>(keeper, QUEUE, Codec.BYTES)) {
      CompletableFuture<Delivery<Bytes>> item = queue.take();
      long first = joined.take();
      for (int round = 0; round < 11; round++) {
        Stream<CompletableFuture<?>> puts = Stream.generate(() -> client.kv().put("other", ""));
        puts.limit(100).toList().forEach(CompletableFuture::join);
      }
      assertThat(joined.take()).isGreaterThan(first + 1000);

      others.forEach(Watcher::close);
      Polling.await(
          Duration.ofMinutes(1), "the watchers of test and consumer", () -> hasAllWatchers(server));
      queue.put(Bytes.of("item")).get();
      assertThat(item.get().payload()).isEqualTo(Bytes.of("item"));
    }
  }

  /** The test has one watcher. The consumer has one for its line, and one for delayed items. */
  private static boolean hasAllWatchers(EmbeddedServer server) {
    try (InputStream metrics =
        server.clientUrls().get(0).resolve("/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), UTF_8).contains("mvcc_watcher_total 3\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A watcher counts with its key, so a few long keys fill the share. */
  @CanIgnoreReturnValue
  private static List<Watcher> fillWatchers(Client client) throws InterruptedException {
    List<Watcher> watchers = new ArrayList<>();
    for (int bytes = 1 << 18; bytes > 0; ) {
      try {
        Watcher watcher = client.watch().key("x".repeat(bytes)).listen(event -> {});
        watchers.add(watcher);
        watcher.created().get();
      } catch (ExecutionException refused) {
        assertThat(refused.getCause()).hasMessageContaining("too many watchers");
        bytes /= 4;
      }
    }
    return watchers;
  }
}
