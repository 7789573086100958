package io.cornerstone.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.FakeKeyspace;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FeedTest {
  private final FakeKeyspace store = new FakeKeyspace();
  private final List<String> calls = new ArrayList<>();
  private final Feed feed =
      new Feed(store, KeyRange.all(), CacheOptions.DEFAULT.withPageSize(2), new Recorder());
  private boolean sinkThrows;

  @Test
  void listsPagesAtOneRevisionAndWatchesFromTheNext() {
    for (int i = 0; i < 5; i++) {
      store.kv.write("k" + i, "x");
    }
    feed.list();
    store.kv.write("k0", "later");
    store.steps.run();
    assertThat(calls).containsExactly("listed 5 at 6");
    assertThat(store.kv.gets).containsExactly("\0 at 0", "k1\0 at 6", "k3\0 at 6");
    assertThat(store.watchers.get(0).watch().startRevision()).isEqualTo(7);
  }

  @Test
  void listsAgainAfterACompaction() {
    start();
    store.kv.write("a", "x");
    store.watchers.get(0).listener().onClosed(new WatchEnd.Compacted(2, 5));
    store.steps.run();
    assertThat(calls).containsExactly("listed 0 at 1", "gap", "listed 1 at 2");
    assertThat(store.watchers.get(1).watch().startRevision()).isEqualTo(3);
  }

  @Test
  void listsAgainAfterARevisionThatTheServerCannotDeliver() {
    start();
    store.kv.write("a", "x");
    String reason = "etcdserver: revision 2 exceeds 30000 events";
    store.watchers.get(0).listener().onClosed(new WatchEnd.Refused(reason, Optional.empty()));
    store.steps.run();
    assertThat(calls).containsExactly("listed 0 at 1", "gap", "listed 1 at 2");
  }

  @Test
  void failsIfTheListCanNeverSucceed() {
    store.kv.failNext(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, "the read exceeds"));
    start();
    assertThat(calls).containsExactly("failed the read exceeds");
  }

  @Test
  void failsIfTheListIsRefused() {
    store.kv.failNext(new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));
    start();
    assertThat(calls).containsExactly("failed denied");
    assertThat(store.watchers).isEmpty();
  }

  /** Errors count too: a codec may cause a stack overflow. */
  @Test
  void failsIfTheSinkThrows() {
    start();
    sinkThrows = true;
    store.kv.write("a", "x");
    KeyValue kv = store.kv.now(io.cornerstone.client.Bytes.of("a")).orElseThrow();
    store
        .watchers
        .get(0)
        .listener()
        .onEvents(new WatchBatch(Header.NONE, List.of(new WatchEvent.Put(kv, Optional.empty()))));
    assertThat(calls).containsExactly("listed 0 at 1", "failed made up");
    assertThat(store.watchers.get(0).ended()).isCompleted();
  }

  @Test
  void reportsAClosedClientAndARefusedWatch() {
    start();
    store.watchers.get(0).listener().onClosed(new WatchEnd.Closed());
    store
        .watchers
        .get(0)
        .listener()
        .onClosed(new WatchEnd.Refused("permission denied", Optional.empty()));
    assertThat(calls).hasSize(3).startsWith("listed 0 at 1", "closed");
    assertThat(calls.get(2)).startsWith("failed").contains("permission denied");
  }

  @Test
  void reportsAClientThatIsClosedDuringAList() {
    store.kv.failNext(new EtcdException(StatusCode.CANCELLED, null, "the client is closed"));
    start();
    assertThat(calls).containsExactly("closed");
  }

  @Test
  void isStaleWhileTheConnectionIsLost() {
    start();
    store.watchers.get(0).listener().onConnectionChange(false);
    store.watchers.get(0).listener().onConnectionChange(true);
    assertThat(calls).containsExactly("listed 0 at 1", "stale", "resumed");
  }

  @Test
  void reportsNothingAfterClose() {
    feed.list();
    feed.close();
    store.steps.run();
    assertThat(calls).isEmpty();
  }

  @Test
  void failsIfStartingTheWatcherThrows() {
    store.watchThrows = true;
    start();
    assertThat(calls).containsExactly("listed 0 at 1", "failed made up");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void failsIfRequestingAPageThrows(int page) {
    List.of("a", "b", "c").forEach(key -> store.kv.write(key, "x"));
    store.kv.throwAt(page);
    start();
    assertThat(calls).containsExactly("failed made up");
  }

  private void start() {
    feed.list();
    store.steps.run();
  }

  private final class Recorder implements Feed.Sink {
    @Override
    public void listed(List<KeyValue> kvs, long revision) {
      calls.add("listed " + kvs.size() + " at " + revision);
    }

    @Override
    public void events(WatchBatch batch) {
      if (sinkThrows) {
        throw new StackOverflowError("made up");
      }
      calls.add("events");
    }

    @Override
    public void progress(long revision) {
      calls.add("progress " + revision);
    }

    @Override
    public void stale(Throwable cause) {
      calls.add("stale");
    }

    @Override
    public void gap(Throwable cause) {
      calls.add("gap");
    }

    @Override
    public void resumed(long revision) {
      calls.add("resumed");
    }

    @Override
    public void failed(Throwable cause) {
      calls.add("failed " + cause.getMessage());
    }

    @Override
    public void closed() {
      calls.add("closed");
    }
  }
}
