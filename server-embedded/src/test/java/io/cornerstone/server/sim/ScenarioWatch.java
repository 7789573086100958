package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchProgressRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.watch.WatchSink;
import io.cornerstone.server.watch.WatchStream;
import java.util.ArrayList;
import java.util.List;

/** A stream with several watchers of one range, which records all events. */
final class ScenarioWatch implements WatchSink {
  private final WatchStream stream;
  private final List<List<Event>> events = new ArrayList<>();
  private final List<Long> progress = new ArrayList<>();
  private final List<Integer> eventsBeforeProgress = new ArrayList<>();
  private boolean isReady = true;

  ScenarioWatch(SimMember.Life at, String key, String rangeEnd, long from, int watchers) {
    stream = at.member().watches().open(this);
    for (int i = 1; i <= watchers; i++) {
      events.add(new ArrayList<>());
      stream.request(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder()
                      .setWatchId(i)
                      .setKey(KvClient.bytes(key))
                      .setRangeEnd(KvClient.bytes(rangeEnd))
                      .setStartRevision(from))
              .build());
    }
  }

  @Override
  public void send(WatchResponse response) {
    if (response.getWatchId() == -1) {
      progress.add(response.getHeader().getRevision());
      eventsBeforeProgress.add(events.get(0).size());
    } else if (response.getEventsCount() > 0) {
      events.get((int) response.getWatchId() - 1).addAll(response.getEventsList());
    }
  }

  @Override
  public boolean isReady() {
    return isReady;
  }

  void setReady(boolean isReady) {
    this.isReady = isReady;
    if (isReady) {
      stream.ready();
    }
  }

  void askProgress() {
    stream.request(
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build());
  }

  void close() {
    stream.close();
  }

  /** The events received by a watcher, starting with 0. */
  List<Event> events(int watcher) {
    return events.get(watcher);
  }

  /** The revisions of the events received by the first watcher. */
  List<Long> revisions() {
    return events.get(0).stream().map(event -> event.getKv().getModRevision()).toList();
  }

  List<Long> progress() {
    return progress;
  }

  /** For each progress report, the number of events received by the first watcher before it. */
  List<Integer> eventsBeforeProgress() {
    return eventsBeforeProgress;
  }
}
