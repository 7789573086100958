package io.cornerstone.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.FakeKeyspace;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The listener is stuck as long as the test does not run the steps. */
class SlowCacheListenerTest {
  private static final int TOO_MANY = ListenerQueue.CHANGES_MAX + 5;

  private final FakeKeyspace store = new FakeKeyspace();
  private final List<List<CacheChange<Long>>> calls = new ArrayList<>();
  private final List<String> others = new ArrayList<>();
  private final Cache<Long> cache = Cache.open(store, "", Codec.DECIMAL);
  private final Map<String, KeyValue> stored = new HashMap<>();
  private long revision = 1;

  @BeforeEach
  void listen() {
    cache.listen(
        new CacheListener<>() {
          @Override
          public void onChanges(List<CacheChange<Long>> changes) {
            calls.add(changes);
          }

          @Override
          public void onUndecodable(Bytes key, long modRevision, RuntimeException cause) {
            others.add("undecodable " + key.utf8());
          }

          @Override
          public void onState(CacheState state) {
            others.add(state.getClass().getSimpleName());
          }
        });
    store.steps.run();
    others.clear();
  }

  @Test
  void getsEachChangeWithinTheBound() {
    put("a", "1");
    delete("a");
    put("a", "2");
    assertThat(catchUp()).containsExactly("[a null>1]", "[a 1>null]", "[a null>2]");
  }

  @Test
  void getsOneDifferenceBeyondItAndThenEachChangeAgain() {
    put("changed", "0");
    put("deleted", "0");
    put("same", "0");
    catchUp();

    delete("deleted");
    for (int i = 1; i <= 5_000; i++) {
      put("passing" + i, "1");
      put("changed", "" + i);
      delete("passing" + i);
    }
    put("added", "1");

    assertThat(cache.get("changed").orElseThrow().value()).isEqualTo(5_000);
    assertThat(catchUp())
        .containsExactly(
            "[deleted 0>null resynced, changed 0>5000 resynced, added null>1 resynced]");
    put("added", "2");
    assertThat(catchUp()).containsExactly("[added 1>2]");
  }

  @Test
  void hasABoundInBytes() {
    for (int i = 1; i <= 20; i++) {
      put("a", i + " ".repeat(1 << 20));
    }
    assertThat(catchUp()).containsExactly("[a null>20 resynced]");
  }

  @Test
  void getsOneLargeRevisionAsItIs() {
    revision++;
    send(IntStream.range(0, TOO_MANY).mapToObj(i -> event("k" + i, "1")).toList());
    put("a", "1");
    store.steps.run();
    assertThat(calls).extracting(List::size).containsExactly(TOO_MANY, 1);
  }

  @Test
  void getsTheValuesThatAreStillInvalidAndTheLastState() {
    put("mended", "bad");
    put("broken", "bad");
    for (int i = 0; i < TOO_MANY; i++) {
      store.watchers.get(0).listener().onConnectionChange(i % 2 == 1);
    }
    put("mended", "1");
    cache.close();

    assertThat(catchUp()).containsExactly("[mended null>1 resynced]");
    assertThat(others).containsExactly("undecodable broken", "Closed");
  }

  @Test
  void getsAnInvalidValueThatAResyncHasFoundInARecreatedKey() {
    CacheContent<Long> content = new CacheContent<>();
    Difference<Long> difference = new Difference<>();
    for (String value : List.of("1", "bad")) {
      revision += 10;
      List<KeyValue> listed =
          List.of(
              new KeyValue(Bytes.of("a"), Bytes.of(value), revision, revision, 1, LeaseId.NONE));
      var changes = content.replace(listed, revision + 1, DecodedValues.of(Codec.DECIMAL, listed));
      difference.add(new Notice<>(changes, content.takeUndecodable(), null, 0));
    }
    assertThat(difference.toNotice().undecodable()).hasSize(1);
  }

  private void put(String key, String value) {
    revision++;
    send(List.of(event(key, value)));
  }

  private void delete(String key) {
    stored.remove(key);
    send(List.of(new WatchEvent.Delete(Bytes.of(key), ++revision, Optional.empty())));
  }

  private WatchEvent event(String key, String value) {
    KeyValue old = stored.get(key);
    long created = old == null ? revision : old.createRevision();
    long version = old == null ? 1 : old.version() + 1;
    KeyValue kv =
        new KeyValue(Bytes.of(key), Bytes.of(value), created, revision, version, LeaseId.NONE);
    stored.put(key, kv);
    return new WatchEvent.Put(kv, Optional.empty());
  }

  private void send(List<WatchEvent> events) {
    store.watchers.get(0).listener().onEvents(new WatchBatch(Header.NONE, events));
  }

  private List<String> catchUp() {
    calls.clear();
    store.steps.run();
    return calls.stream()
        .map(call -> call.stream().map(SlowCacheListenerTest::text).toList().toString())
        .toList();
  }

  private static String text(CacheChange<Long> change) {
    return "%s %s>%s%s"
        .formatted(
            change.key().utf8(),
            change.before().map(CacheEntry::value).orElse(null),
            change.after().map(CacheEntry::value).orElse(null),
            change.resynced() ? " resynced" : "");
  }
}
