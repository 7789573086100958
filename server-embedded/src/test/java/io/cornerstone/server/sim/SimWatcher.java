package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * One watcher across all its streams, checked against the ledger: it must receive each matching
 * event once, in order and without gaps, and a progress report only after all events that it
 * covers.
 */
final class SimWatcher {
  private final SimWorld world;
  private final Workload workload;
  private final String name;
  private final String key;
  private final String rangeEnd;
  private final boolean wantsPrevious;
  private final WatchCreateRequest.FilterType filter;
  private final List<Event> fragments = new ArrayList<>();
  private long next;
  private long given;
  private boolean isOpen; // The member has confirmed the watcher.

  /**
   * @param next the first expected revision; 0 to start at the current one
   * @param filter UNRECOGNIZED for none
   */
  SimWatcher(
      SimWorld world,
      Workload workload,
      String name,
      String key,
      String rangeEnd,
      long next,
      WatchCreateRequest.FilterType filter) {
    this.world = world;
    this.workload = workload;
    this.name = name;
    this.key = key;
    this.rangeEnd = rangeEnd;
    this.next = next;
    this.filter = filter;
    this.wantsPrevious = world.random().nextBoolean();
  }

  WatchCreateRequest create(long id) {
    isOpen = false;
    fragments.clear();
    final WatchCreateRequest.Builder request =
        WatchCreateRequest.newBuilder()
            .setWatchId(id)
            .setKey(KvClient.bytes(key))
            .setRangeEnd(KvClient.bytes(rangeEnd))
            .setStartRevision(next)
            .setPrevKv(wantsPrevious)
            .setFragment(true)
            .setProgressNotify(true);
    if (filter != WatchCreateRequest.FilterType.UNRECOGNIZED) {
      request.addFilters(filter);
    }
    return request.build();
  }

  /** The next expected revision. */
  long next() {
    return next;
  }

  /** The number of events received. */
  long given() {
    return given;
  }

  void created(long revision) {
    isOpen = true;
    if (next == 0) {
      next = revision + 1;
    }
  }

  /** Handles events, possibly split into fragments. */
  void events(WatchResponse response) {
    fragments.addAll(response.getEventsList());
    if (response.getFragment() || fragments.isEmpty()) {
      return;
    }
    final long last = fragments.getLast().getKv().getModRevision();
    world.check(
        last <= world.ledger().last(),
        "%s received revision %d, which no member has applied",
        name,
        last);
    final List<Event> expected = expected(last);
    final List<Event> got = fragments.stream().map(SimWatcher::bare).toList();
    world.check(
        got.equals(expected),
        "%s from revision %d received\n%s, expected\n%s",
        name,
        next,
        got,
        expected);
    fragments.forEach(this::checkPrevious);
    given += got.size();
    next = last + 1;
    fragments.clear();
  }

  /**
   * Handles a progress report: all events up to this revision must have arrived. A report for the
   * whole stream does not cover a watcher that was canceled and is being created again.
   */
  void progress(long revision) {
    if (!isOpen || next == 0 || revision < next) {
      return;
    }
    world.check(
        revision <= world.ledger().last(), "%s: progress to unknown revision %d", name, revision);
    final List<Event> missing = expected(revision);
    world.check(
        missing.isEmpty(), "%s: progress to revision %d, but missing %s", name, revision, missing);
    next = revision + 1;
  }

  /** Handles a cancellation by a compaction and continues at the compact revision. */
  void compacted(long revision) {
    world.check(
        next < revision && revision <= workload.compactRequested(),
        "%s is at revision %d and was canceled for a compaction at %d",
        name,
        next,
        revision);
    next = revision;
    isOpen = false;
    fragments.clear();
  }

  /** Checks that no event is missing. */
  void checkCurrent() {
    final List<Event> missing = next == 0 ? List.of() : expected(world.ledger().last());
    world.check(missing.isEmpty(), "%s at revision %d is missing %s", name, next, missing);
  }

  private List<Event> expected(long last) {
    return world.ledger().events(key, rangeEnd, next, last).stream()
        .filter(event -> !isFiltered(event))
        .toList();
  }

  private boolean isFiltered(Event event) {
    return event.getType() == Event.EventType.DELETE
        ? filter == WatchCreateRequest.FilterType.NODELETE
        : filter == WatchCreateRequest.FilterType.NOPUT;
  }

  private void checkPrevious(Event event) {
    final KeyValue before =
        world
            .ledger()
            .get(event.getKv().getKey().toStringUtf8(), event.getKv().getModRevision() - 1);
    final boolean mayBeGone = event.getKv().getModRevision() <= workload.compactRequested();
    if (event.hasPrevKv()) {
      world.check(
          wantsPrevious && Objects.equals(event.getPrevKv(), before),
          "%s received the previous version %s, expected %s",
          name,
          event.getPrevKv(),
          before);
    } else {
      world.check(
          !wantsPrevious || before == null || mayBeGone,
          "%s did not receive the previous version %s",
          name,
          before);
    }
  }

  private static Event bare(Event event) {
    return event.toBuilder().clearPrevKv().build();
  }
}
