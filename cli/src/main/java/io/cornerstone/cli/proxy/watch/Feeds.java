package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Opens, finds and closes feeds and their links. */
final class Feeds {
  /**
   * A search tries this many of the oldest and of the newest feeds of a range. A range has many
   * feeds only while they catch up.
   */
  private static final int CANDIDATES_PER_END = 4;

  private final Upstreams members;
  private final Executor executor;
  private final Link.Listener listener;
  private final WatchCounts counts;
  private final Set<Link> links = new LinkedHashSet<>();
  private final Map<Caller, Link> newestLinks = new HashMap<>();

  /** The feeds whose first revision is known, by id. */
  private final SpanMap<TreeMap<Long, Feed>> shared = new SpanMap<>();

  private long lastId;

  Feeds(Upstreams members, Executor executor, Link.Listener listener, WatchCounts counts) {
    this.members = members;
    this.executor = executor;
    this.listener = listener;
    this.counts = counts;
  }

  List<Link> links() {
    return List.copyOf(links);
  }

  /** Creates a watch at a member, with the token of a caller. */
  Feed open(Caller caller, Span span, boolean hasPrevKv, long startRevision, boolean needsOwnLink) {
    Link link = needsOwnLink ? null : newestLinks.get(caller);
    if (link == null || link.isCongested() || (startRevision != 0 && !link.acceptsHistory())) {
      link = new Link(caller, members.pick(), needsOwnLink, executor, listener);
      link.start();
      links.add(link);
      if (!needsOwnLink) {
        newestLinks.put(caller, link);
      }
    }
    Feed feed = new Feed(++lastId, span, hasPrevKv, link);
    link.add(feed, startRevision);
    counts.feeds.increment();
    return feed;
  }

  /** Sets the first revision of a feed, and lets searches find it. */
  void share(Feed feed, long firstRevision) {
    feed.backlog.startAt(firstRevision);
    shared.getOrAdd(feed.span, TreeMap::new).put(feed.id, feed);
  }

  /** Returns a suitable feed that has, or will get, all events of a span from a revision on. */
  @Nullable Feed find(Caller caller, Span span, long from, Predicate<Feed> isSuitable) {
    for (TreeMap<Long, Feed> same : shared.containing(span.key())) {
      for (Map<Long, Feed> end : List.of(same, same.descendingMap())) {
        Iterator<Feed> feeds = end.values().iterator();
        for (int i = 0; i < CANDIDATES_PER_END && feeds.hasNext(); i++) {
          Feed feed = feeds.next();
          if (feed.link.caller.needsLeader() == caller.needsLeader()
              && feed.backlog.first() <= from
              && feed.span.covers(span)
              && isSuitable.test(feed)) {
            return feed;
          }
        }
      }
    }
    return null;
  }

  /** Takes a watcher off its feed, if it has one. A feed ends with its last watcher. */
  void detach(Watcher watcher) {
    Feed feed = watcher.feed();
    if (feed != null) {
      feed.remove(watcher);
      if (feed.size() == 0) {
        close(feed);
      }
    }
  }

  /** Ends a feed and returns its watchers, which keep their positions. Idempotent. */
  List<Watcher> close(Feed feed) {
    if (!feed.link.has(feed)) {
      return List.of();
    }
    TreeMap<Long, Feed> same = shared.get(feed.span);
    if (same != null && same.remove(feed.id) != null && same.isEmpty()) {
      shared.remove(feed.span);
    }
    feed.link.remove(feed);
    if (feed.link.isEmpty()) {
      links.remove(feed.link);
      newestLinks.remove(feed.link.caller, feed.link);
    }
    counts.feeds.decrement();
    List<Watcher> watchers = feed.watchers();
    watchers.forEach(feed::remove);
    return watchers;
  }
}
