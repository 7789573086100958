package io.cornerstone.cli.proxy.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One watch at a member, and the watchers that read from it. Their ranges lie within its range. */
final class Feed {
  /** Unique in the proxy, and the id of the watch at the member. */
  final long id;

  final Span span;

  /** False only for watchers that have lost a feed to a revision that was too large. */
  final boolean hasPrevKv;

  final Link link;
  final Backlog backlog;

  /** The stream whose create request waits for the member's answer to this feed; or null. */
  private @Nullable ClientStream creatingStream;

  /** The member's revision when it created the watch; 0 until then. */
  long createdRevision;

  /** Whether the member has sent events or progress, so that the start is not compacted. */
  boolean hasAdvanced;

  /** Sequence number of the latest progress request that the member has confirmed. */
  long confirmed;

  /** Events that were in the range of no watcher. */
  long unwanted;

  private final SpanMap<Group> groups = new SpanMap<>();
  private final List<Group> due = new ArrayList<>();
  private int size;

  /** The watchers of a feed that have the same range. */
  static final class Group {
    final Feed feed;
    private final Set<Watcher> watchers = new LinkedHashSet<>(2);

    /** Revision of the first event that was not offered to the watchers; 0 for none. */
    private long dueFrom;

    private Group(Feed feed) {
      this.feed = feed;
    }

    long firstUnsent() {
      return dueFrom == 0 ? feed.backlog.next() : dueFrom;
    }
  }

  Feed(long id, Span span, boolean hasPrevKv, Link link) {
    this.hasPrevKv = hasPrevKv;
    this.id = id;
    this.span = span;
    this.link = link;
    this.backlog = new Backlog(span);
  }

  @Nullable ClientStream creatingStream() {
    return creatingStream;
  }

  /** The create request of this stream waits for the member's answer. */
  void awaitedBy(ClientStream stream) {
    creatingStream = stream;
  }

  /** The member has answered the request for this feed, at this revision. */
  void answered(long revision) {
    createdRevision = revision;
    creatingStream = null;
  }

  /** The member has sent all events up to this revision. */
  void advance(long revision) {
    hasAdvanced = true;
    backlog.advance(revision);
  }

  boolean isCreated() {
    return createdRevision != 0;
  }

  /** Returns whether the feed has received all events from before its creation. */
  boolean isLive() {
    return isCreated() && backlog.next() > createdRevision;
  }

  boolean suits(Selection selection) {
    return hasPrevKv || !selection.hasPrevKv();
  }

  /** Returns whether the feed asks the member for no more than this selection needs. */
  boolean isExactly(Selection selection) {
    return hasPrevKv == selection.hasPrevKv() && span.equals(selection.span());
  }

  int size() {
    return size;
  }

  boolean hasWatcherOfWholeRange() {
    return groups.get(span) != null;
  }

  List<Watcher> watchers() {
    return groups.values().flatMap(group -> group.watchers.stream()).toList();
  }

  void add(Watcher watcher) {
    Group group = groups.getOrAdd(watcher.selection.span(), () -> new Group(this));
    group.watchers.add(watcher);
    watcher.group = group;
    watcher.isBehind = true;
    size++;
  }

  void remove(Watcher watcher) {
    Group group = requireNonNull(watcher.group);
    watcher.next = watcher.position();
    watcher.group = null;
    group.watchers.remove(watcher);
    if (group.watchers.isEmpty()) {
      groups.remove(watcher.selection.span());
    }
    size--;
  }

  /** Adds the events that are new, and returns the memory that they need; 0 if there are none. */
  long append(WatchResponse response) {
    hasAdvanced = true;
    List<Event> events =
        response.getEventsList().stream()
            .filter(event -> event.getKv().getModRevision() >= backlog.next())
            .toList();
    for (Event event : events) {
      List<Group> matching = groups.containing(event.getKv().getKey());
      unwanted += matching.isEmpty() ? 1 : 0;
      for (Group group : matching) {
        if (group.dueFrom == 0) {
          group.dueFrom = event.getKv().getModRevision();
          due.add(group);
        }
      }
    }
    return events.isEmpty() ? 0 : backlog.add(response.getHeader(), events);
  }

  /** Returns the watchers that were up to date and have new events. They are now behind. */
  List<Watcher> takeDue() {
    List<Watcher> watchers = new ArrayList<>();
    for (Group group : due) {
      for (Watcher watcher : group.watchers) {
        if (!watcher.isBehind) {
          watcher.next = watcher.position();
          watcher.isBehind = true;
          watchers.add(watcher);
        }
      }
      group.dueFrom = 0;
    }
    due.clear();
    return watchers;
  }
}
