package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.Event;
import java.util.ArrayList;
import java.util.List;

/** The events for the next response of one watcher. It contains whole revisions only. */
final class Collected {
  /** Why the collection has stopped. */
  enum Stop {
    NONE,
    /** The revision exceeds the limit for one watcher. */
    TOO_LARGE,
    /** Other watchers have used up the memory; the revision is read again later. */
    DEFERRED
  }

  private final List<Event> events = new ArrayList<>(1);
  private Stop stop = Stop.NONE;

  // The revision that is being collected, the index of its first event, and its size so far.
  private long revision;
  private int revisionStart;
  private long revisionBytes;
  private int revisionEvents; // Those with a previous version count twice.

  List<Event> events() {
    return events;
  }

  Stop stop() {
    return stop;
  }

  /** After a stop, the first revision that is missing. */
  long revision() {
    return revision;
  }

  /** Must precede each {@link #add} and {@link #stopWith}. */
  void moveTo(long eventRevision) {
    if (eventRevision != revision) {
      revision = eventRevision;
      revisionStart = events.size();
      revisionBytes = 0;
      revisionEvents = 0;
    }
  }

  void add(Event event) {
    events.add(event);
    revisionBytes += event.getSerializedSize();
    revisionEvents += event.hasPrevKv() ? 2 : 1;
  }

  /** Whether the revision so far is too large. */
  boolean exceeds(long bytesMax, long eventsMax) {
    return revisionBytes > bytesMax || revisionEvents > eventsMax;
  }

  /** Drops the events of the current revision. */
  void stopWith(Stop reason) {
    stop = reason;
    events.subList(revisionStart, events.size()).clear();
  }
}
