package io.cornerstone.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.FakeKeyspace;
import io.cornerstone.client.fake.FakeWatch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cache whose cluster gets another history, although no revision goes back. */
class CacheHistoryTest {
  private final FakeKeyspace store = new FakeKeyspace();
  private final Cache<String> cache = Cache.open(store, "d/", Codec.UTF8);
  private final List<String> changes = new ArrayList<>();
  private final WatchListener watch = fill();

  private WatchListener fill() {
    store.kv.write("d/k", "old");
    store.steps.run();
    FakeWatch.Started first = store.watchers.get(0);
    var _ = first.ended().thenAcceptAsync(first.listener()::onClosed, store.steps);
    return first.listener();
  }

  @BeforeEach
  void listen() {
    cache.listen(all -> all.forEach(change -> changes.add(text(change))));
    store.steps.run();
    store.kv.gets.clear();
  }

  @AfterEach
  void close() {
    cache.close();
  }

  @Test
  void doesNotReturnAKeyThatIsGone() {
    wipeAndWrite("other", "other");
    reconnect();
    assertThat(read()).isCompletedWithValue("none");
    assertThat(changes).containsExactly("d/k=none resynced");
    assertThat(cache.state()).isEqualTo(new CacheState.Current());
  }

  @Test
  void doesNotReturnAnotherValueOfTheSameRevision() {
    wipeAndWrite("d/k", "other");
    reconnect();
    assertThat(read()).isCompletedWithValue("new");
    assertThat(changes).containsExactly("d/k=new resynced");
  }

  @Test
  void trustsNoEarlierProofWhileTheWatchIsDisconnected() {
    watch.onConnectionChange(false);
    assertThat(read()).isCompletedWithValue("old");
    wipeAndWrite("d/k", "other");
    assertThat(read()).isCompletedWithValue("new");
  }

  @Test
  void provesTheContentForAReadThatWaitsDuringTheReconnect() {
    wipeAndWrite("other", "other");
    CompletableFuture<String> waiting = read();
    reconnect();
    assertThat(waiting).isCompletedWithValue("none");
  }

  @Test
  void listsAgainIfADigestHasAVersionThatNoEventCanBring() {
    wipeAndWrite("d/j");
    assertThat(read("d/j")).isCompletedWithValue("new");
    assertThat(changes).containsExactlyInAnyOrder("d/k=none resynced", "d/j=new resynced");
  }

  @Test
  void listsAgainIfAnEventDoesNotFollowItsEntry() {
    wipeAndWrite("d/j", "d/k");
    deliver("d/k");
    assertThat(changes).containsExactly("d/k=new", "d/j=new resynced");
  }

  @Test
  void listsAgainIfTheRevisionOfTheContentIsCompacted() {
    wipeAndWrite("d/k", "other");
    store.kv.failNext(new CompactedException(StatusCode.OUT_OF_RANGE, 2, "compacted"));
    reconnect();
    assertThat(read()).isCompletedWithValue("new");
  }

  @Test
  void listsAgainIfTheRevisionOfTheContentIsNotReached() {
    store.kv.wipe();
    store.kv.failNext(new EtcdException(StatusCode.OUT_OF_RANGE, EtcdError.FUTURE_REV, "future"));
    reconnect();
    assertThat(changes).containsExactly("d/k=none resynced");
  }

  @Test
  void failsIfTheRangeMayNotBeReadAnyMore() {
    watch.onConnectionChange(false);
    var read = cache.get("d/k", Freshness.linearizable());
    store.kv.failNext(new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));
    store.kv.failNext(new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));
    watch.onConnectionChange(true);
    store.steps.run();
    assertThat(read).isCompletedExceptionally();
    assertThat(cache.state()).isInstanceOf(CacheState.Failed.class);
  }

  @Test
  void paysOneListForAReconnectAndKeepsItsWatcher() {
    assertThat(read()).isCompletedWithValue("old");
    reconnect();
    assertThat(store.kv.gets).containsExactly("d/k at 0", "d/ at 2");

    store.kv.write("d/k", "next");
    List<CompletableFuture<String>> reads = List.of(read(), read());
    deliver("d/k");

    assertThat(reads).allSatisfy(read -> assertThat(read).isCompletedWithValue("next"));
    assertThat(read()).isCompletedWithValue("next");
    assertThat(store.kv.gets).filteredOn(get -> get.startsWith("d/ ")).containsExactly("d/ at 2");
    assertThat(changes).containsExactly("d/k=next");
    assertThat(store.watchers).hasSize(1);
  }

  private void wipeAndWrite(String... keys) {
    store.kv.wipe();
    for (String key : keys) {
      store.kv.write(key, "new");
    }
  }

  private void reconnect() {
    watch.onConnectionChange(false);
    watch.onConnectionChange(true);
    store.steps.run();
  }

  private void deliver(String key) {
    WatchEvent put =
        new WatchEvent.Put(store.kv.now(Bytes.of(key)).orElseThrow(), Optional.empty());
    watch.onEvents(new WatchBatch(Header.NONE, List.of(put)));
    store.steps.run();
  }

  private CompletableFuture<String> read() {
    return read("d/k");
  }

  private CompletableFuture<String> read(String key) {
    var read = cache.get(key, Freshness.linearizable()).thenApply(CacheHistoryTest::value);
    store.steps.run();
    return read;
  }

  private static String value(Optional<CacheEntry<String>> entry) {
    return entry.map(CacheEntry::value).orElse("none");
  }

  private static String text(CacheChange<String> change) {
    return change.key().utf8()
        + "="
        + value(change.after())
        + (change.resynced() ? " resynced" : "");
  }
}
