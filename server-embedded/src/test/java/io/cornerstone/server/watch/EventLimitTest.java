package io.cornerstone.server.watch;

import static io.cornerstone.server.watch.HubFixture.bytes;
import static io.cornerstone.server.watch.HubFixture.create;
import static io.cornerstone.server.watch.HubFixture.watchKey;
import static io.cornerstone.server.watch.HubFixture.watchRange;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.MvccStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Revisions whose events exceed the memory for watchers, which is 1 MiB here. */
class EventLimitTest {
  private static final int KEYS = 8;
  private static final int SMALL_KEYS = 44_000;
  private static final long DELETE = KEYS + 2;
  private static final String LARGE = "x".repeat(300_000);

  private final HubFixture at =
      new HubFixture(
          new WatchHub.Options(
              0, Duration.ofMinutes(10), new MemoryBudget(MemoryBudget.BYTES_MIN)));

  @Test
  void liveWatcherIsCancelledWithTheReason() {
    fill();
    RecordingSink previous = watch(watchRange("k", "l").setPrevKv(true));
    RecordingSink plain = watch(watchRange("k", "l"));
    deleteAll();

    assertCancelledAfter(previous, 0);
    assertThat(events(plain)).isEqualTo(KEYS);
    assertThat(last(plain).getCanceled()).isFalse();
  }

  @Test
  void watcherThatCatchesUpGetsAllEarlierRevisions() {
    fill();
    deleteAll();

    assertCancelledAfter(watch(watchRange("k", "l").setPrevKv(true).setStartRevision(1)), KEYS);
  }

  @Test
  void limitAlsoHoldsWithoutPreviousVersions() {
    IntStream.range(0, KEYS).forEach(i -> at.put("k" + i + LARGE, ""));
    RecordingSink live = watch(watchRange("k", "l"));
    deleteAll();

    assertCancelledAfter(live, 0);
    assertCancelledAfter(watch(watchRange("k", "l").setStartRevision(1)), KEYS);
  }

  @Test
  void watchersThatFitOnlyOneAfterTheOtherGetTheirEvents() {
    fill();
    List<RecordingSink> sinks =
        IntStream.range(0, KEYS).mapToObj(i -> watch(watchKey("k" + i).setPrevKv(true))).toList();
    at.change(txn -> txn.delete(bytes("k"), bytes("l")));
    assertThat(sinks.stream().mapToInt(EventLimitTest::events).sum()).isEqualTo(4);

    at.settle();

    for (RecordingSink sink : sinks) {
      assertThat(events(sink)).isEqualTo(1);
      assertThat(last(sink).getEvents(0).getPrevKv().getValue().size()).isEqualTo(LARGE.length());
    }
  }

  /** Their encoding fits, but each needs ten times as much of the heap. */
  @Test
  void tooManySmallEventsCancelTheirWatcher() {
    fillSmall();
    RecordingSink live = watch(watchRange("k", "l"));
    deleteAll();

    for (RecordingSink sink : List.of(live, watch(watchRange("k", "l").setStartRevision(3)))) {
      assertThat(events(sink)).isZero();
      assertThat(last(sink).getCancelReason())
          .containsPattern("revision 3 exceeds 32\\d{3} events");
    }
  }

  @Test
  void watchersOfManySmallEventsGetThemOneAfterTheOther() {
    fillSmall();
    RecordingSink even = watch(watchRange("k0", "k1"));
    RecordingSink odd = watch(watchRange("k1", "k2"));
    at.change(txn -> txn.delete(bytes("k"), bytes("l")));
    assertThat(events(even) + events(odd)).isEqualTo(SMALL_KEYS / 2);

    at.settle();

    assertThat(events(even) + events(odd)).isEqualTo(SMALL_KEYS);
  }

  @Test
  void theHistoryDoesNotHoldALargeRevisionInMemory() {
    fillSmall();
    AtomicInteger visited = new AtomicInteger();
    MvccStore.EventVisitor compacting =
        event -> {
          if (visited.getAndIncrement() == 0) {
            at.put("later", "");
            at.store.compact(3);
          }
        };

    assertThatThrownBy(() -> at.store.history(2, 2, 1, compacting))
        .hasMessageContaining("compacted");
    assertThat(visited.get()).isPositive().isLessThan(SMALL_KEYS);
  }

  @Test
  void aWatcherThatAsksForFragmentsGetsTheWholeRevision() {
    fillSmall();
    RecordingSink live = watch(fragmented().setPrevKv(true));
    deleteAll();
    at.put("k", "next");

    for (RecordingSink sink : List.of(live, watch(fragmented().setStartRevision(3)))) {
      List<WatchResponse> parts = sink.all().subList(1, sink.all().size() - 1);
      assertThat(parts).hasSizeGreaterThan(10);
      assertThat(parts).allMatch(part -> part.getSerializedSize() < 524_288);
      assertThat(parts).allMatch(part -> part.getHeader().equals(parts.get(0).getHeader()));
      assertThat(parts.stream().takeWhile(WatchResponse::getFragment)).hasSize(parts.size() - 1);
      List<Event> events = parts.stream().flatMap(part -> part.getEventsList().stream()).toList();
      assertThat(events.stream().map(event -> event.getKv().getKey().toStringUtf8()).toList())
          .isEqualTo(
              IntStream.range(0, SMALL_KEYS).mapToObj(i -> "k" + i % 2 + i).sorted().toList());
      assertThat(events).allMatch(event -> event.hasPrevKv() == (sink == live));
      assertThat(RecordingSink.text(last(sink))).isEqualTo("#0@4 k=next/4");
    }
  }

  @Test
  void theLastFragmentHasEventsAlthoughTheRevisionGoesOn() {
    fill();
    RecordingSink sink = watch(watchRange("k1", "k7").setPrevKv(true).setFragment(true));

    deleteAll();

    assertThat(
            sink.all().stream()
                .skip(1)
                .map(part -> part.getEventsCount() + " " + part.getFragment()))
        .containsExactly("1 true", "1 true", "1 true", "1 true", "1 true", "1 false");
  }

  @Test
  void nothingComesBetweenTheFragmentsOfASlowClient() {
    RecordingSink sink = new RecordingSink();
    WatchStream stream = stallAfterFirstFragment(sink);
    int done = sink.requestsDone();

    stream.request(create(watchKey("third")));
    at.settle();
    assertThat(sink.all()).isEmpty();
    assertThat(sink.requestsDone()).isEqualTo(done);
    sink.setReady(true);
    at.put("other", "1");
    stream.ready();
    at.settle();

    assertThat(sink.all().stream().map(WatchResponse::getWatchId))
        .containsExactly(0L, 0L, 0L, 0L, 0L, 0L, 0L, 2L, 1L);
    assertThat(sink.requestsDone()).isEqualTo(done + 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOthersGoOnIfAWatcherEndsBetweenItsFragments(boolean isCompacted) {
    RecordingSink sink = new RecordingSink();
    WatchStream stream = stallAfterFirstFragment(sink);
    at.put("other", "1");

    if (isCompacted) {
      at.store.compact(DELETE + 1);
    } else {
      stream.request(HubFixture.cancel(0));
    }
    at.settle();
    sink.setReady(true);
    stream.ready();
    at.settle();

    assertThat(sink.all().stream().map(RecordingSink::text))
        .containsExactly(
            isCompacted ? "#0@0 canceled compacted=11" : "#0@11 canceled", "#1@11 other=1/11");
  }

  /** Watcher 0 has got one of eight fragments, and watcher 1 is for the key "other". */
  private WatchStream stallAfterFirstFragment(RecordingSink sink) {
    fill();
    WatchStream stream = at.hub.open(sink);
    stream.request(create(fragmented().setPrevKv(true)));
    stream.request(create(watchKey("other")));
    at.settle();
    at.change(txn -> txn.delete(bytes("k"), bytes("l")));
    while (events(sink) == 0) {
      at.catchUp.runOne();
    }
    sink.setReady(false);
    at.settle();
    assertThat(events(sink)).isEqualTo(1);
    sink.all().clear();
    return stream;
  }

  private static WatchCreateRequest.Builder fragmented() {
    return watchRange("k", "l").setFragment(true);
  }

  private void fillSmall() {
    at.change(txn ->
        IntStream.range(0, SMALL_KEYS).forEach(i -> txn.set(bytes("k" + i % 2 + i), bytes(""), 0)));
  }

  @Test
  void eventThatCreatesAKeyHasNoPreviousVersion() {
    at.put("b", "old");
    RecordingSink sink = watch(watchKey("b").setPrevKv(true));
    at.change(txn -> {
      txn.delete(bytes("a"), bytes("c"));
      txn.set(bytes("b"), bytes("new"), 0);
    });

    assertThat(RecordingSink.text(last(sink))).isEqualTo("#0@3 -b<old/3 b=new/3");
  }

  private void fill() {
    IntStream.range(0, KEYS).forEach(i -> at.put("k" + i, LARGE));
  }

  private void deleteAll() {
    at.change(txn -> txn.delete(bytes("k"), bytes("l")));
    at.settle();
  }

  private RecordingSink watch(WatchCreateRequest.Builder request) {
    RecordingSink sink = new RecordingSink();
    at.hub.open(sink).request(create(request));
    at.settle();
    return sink;
  }

  private static void assertCancelledAfter(RecordingSink sink, int events) {
    assertThat(events(sink)).isEqualTo(events);
    assertThat(last(sink).getCanceled()).isTrue();
    assertThat(last(sink).getHeader().getRevision()).isEqualTo(DELETE);
    assertThat(last(sink).getCancelReason())
        .contains("revision " + DELETE, "1048576 bytes", "memory-budget-bytes=16777216");
  }

  private static int events(RecordingSink sink) {
    return sink.all().stream().mapToInt(WatchResponse::getEventsCount).sum();
  }

  private static WatchResponse last(RecordingSink sink) {
    return sink.all().getLast();
  }
}
