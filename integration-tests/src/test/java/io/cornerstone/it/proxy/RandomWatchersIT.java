package io.cornerstone.it.proxy;

import static io.cornerstone.it.proxy.RawClient.PROGRESS;
import static io.cornerstone.it.proxy.RawClient.bytes;
import static io.cornerstone.it.proxy.RawClient.create;
import static io.cornerstone.it.proxy.RawClient.eventsUntil;
import static io.cornerstone.it.proxy.RawClient.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest.FilterType;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Creates random watchers during concurrent writes, progress requests and cuts of the connection to
 * the member. Each must receive its part of the member's history, and no progress report may
 * contradict an event.
 */
class RandomWatchersIT extends ProxyFixture {
  private static final int ROUNDS = Boolean.getBoolean(Proxies.ALL) ? 15 : 1;
  private static final List<String> KEYS = List.of("a", "a1", "a2", "b", "b1", "c");

  private final Random random = new Random(Long.getLong("cornerstone.seed", 1));

  @Test
  void everyWatcherReceivesItsPartOfTheHistory() {
    run(ONE);
  }

  /** The installed etcd may be one whose progress reports run ahead of its events. */
  @Test
  @EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
  void alsoBeforeARealEtcd() {
    Assumptions.assumeTrue(RealEtcd.isAvailable(), "no etcd");
    run(ONE.withBackend(Backend.parse("etcd")));
  }

  private void run(TestClusterConfig member) {
    for (int round = 0; round < ROUNDS; round++) {
      Chain chain = chain(member, CACHING.withBacklogBytesMax(round % 2 == 0 ? 20_000 : 1 << 20));
      List<Observed> streams =
          IntStream.range(0, 6)
              .mapToObj(i -> new Observed(client(chain.proxy().endpoint()).watches()))
              .toList();
      List<Future<?>> writes = new ArrayList<>();
      for (int step = 1; step <= 120; step++) {
        writes.add(KVGrpc.newFutureStub(chain.direct().channel()).txn(write()));
        Observed stream = streams.get(random.nextInt(streams.size()));
        stream.raw.send(PROGRESS);
        if (random.nextBoolean()) {
          stream.add(watcher(step));
        }
        if (step % 35 == 0) {
          chain.link().cut();
        }
      }
      until("the writes", () -> writes.stream().allMatch(Future::isDone));
      List<Event> history =
          eventsUntil(
              chain.direct().watch(range("", "\0").setStartRevision(1).setPrevKv(true)),
              chain.direct().put("a", "last"));
      streams.forEach(stream -> stream.verify(history));
    }
  }

  private TxnRequest write() {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (String key : KEYS) {
      switch (random.nextInt(6)) {
        case 0 -> txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(bytes(key));
        case 1, 2 ->
            txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(bytes(key))
                .setValue(bytes("x".repeat(random.nextInt(500))));
        default -> {}
      }
    }
    return txn.build();
  }

  private WatchCreateRequest.Builder watcher(int step) {
    String key = KEYS.get(random.nextInt(KEYS.size()));
    WatchCreateRequest.Builder request =
        range(key, List.of("", "", key + "2", "d").get(random.nextInt(4)))
            .setPrevKv(random.nextBoolean())
            .setStartRevision(random.nextBoolean() ? 0 : random.nextInt(step + 5));
    return random.nextInt(4) == 0 ? request.addFiltersValue(random.nextInt(2)) : request;
  }

  private static final class Seen {
    final WatchCreateRequest request;
    final long from;
    final List<Event> events = new ArrayList<>();
    long reached;

    Seen(WatchCreateRequest request, long createdRevision) {
      this.request = request;
      this.from =
          request.getStartRevision() == 0 ? createdRevision + 1 : request.getStartRevision();
    }

    boolean wants(Event event) {
      String key = event.getKv().getKey().toStringUtf8();
      int order = key.compareTo(request.getKey().toStringUtf8());
      return event.getKv().getModRevision() >= from
          && (order == 0 || (order > 0 && key.compareTo(request.getRangeEnd().toStringUtf8()) < 0))
          && !request
              .getFiltersList()
              .contains(
                  event.getType() == Event.EventType.PUT ? FilterType.NOPUT : FilterType.NODELETE);
    }
  }

  private static final class Observed {
    final RawStream<WatchRequest, WatchResponse> raw;
    private final List<Seen> watchers = new ArrayList<>();

    Observed(RawStream<WatchRequest, WatchResponse> raw) {
      this.raw = raw;
    }

    void add(WatchCreateRequest.Builder request) {
      WatchResponse response = raw.send(create(request)).take();
      for (; !response.getCreated(); response = raw.take()) {
        record(response);
      }
      assertThat(response.getWatchId()).isEqualTo(watchers.size());
      watchers.add(new Seen(request.build(), response.getHeader().getRevision()));
    }

    private void record(WatchResponse response) {
      if (response.getWatchId() == -1) {
        for (Seen watcher : watchers) {
          assertThat(response.getHeader().getRevision())
              .as("progress")
              .isGreaterThanOrEqualTo(watcher.reached);
          watcher.reached = response.getHeader().getRevision();
        }
        return;
      }
      Seen watcher = watchers.get((int) response.getWatchId());
      assertThat(response.getEvents(0).getKv().getModRevision()).isGreaterThan(watcher.reached);
      watcher.reached = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision();
      watcher.events.addAll(response.getEventsList());
    }

    void verify(List<Event> history) {
      for (Seen watcher : watchers) {
        List<Event> expected =
            history.stream()
                .filter(watcher::wants)
                .map(event ->
                    watcher.request.getPrevKv() ? event : event.toBuilder().clearPrevKv().build())
                .toList();
        while (watcher.events.size() < expected.size()) {
          record(raw.take());
        }
        assertThat(watcher.events).as("events for %s", watcher.request).isEqualTo(expected);
      }
    }
  }
}
