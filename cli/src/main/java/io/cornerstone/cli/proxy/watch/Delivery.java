package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.SerialExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Assigns watchers to feeds, and sends them events as fast as their clients read. */
final class Delivery {
  /**
   * A feed with at least this many watchers batches pending revisions into one response, since a
   * message costs more than an event.
   */
  private static final int BATCHING_WATCHERS_MIN = 32;

  private static final int JOINED_BYTES_MAX = 16 << 10;

  /** A watcher joins a feed that is catching up only if it lags by at most this many revisions. */
  private static final long LAG_MAX = 1000;

  /** A feed that is wider than its watchers need is replaced after this many useless events. */
  private static final long UNWANTED_MAX = 1000;

  /**
   * One write to each of thousands of connections takes long, and costs about the same for one
   * event as for many. So a large feed first waits for further events, and waits again if some have
   * come. In all, it waits less than half the time of the writes.
   */
  private static final Duration LINGER_PER_1000_WATCHERS = Duration.ofMillis(2);

  private static final int LINGERS_MAX = 5;
  private static final int LARGE = 1000;

  private record Cached(Feed feed, Backlog.Query query, Backlog.Slice slice) {}

  private final Feeds feeds;
  private final SerialExecutor executor;
  private final WatchCounts counts;
  private final long backlogBytesMax;
  private final Set<Feed> due = new LinkedHashSet<>();

  /** Feeds that wait for further events, with the first revision that they hold back. */
  private final Map<Feed, Long> lingering = new HashMap<>();

  /** One element for each batch in any backlog, the oldest first. */
  private final Deque<Feed> batches = new ArrayDeque<>();

  /** The next watcher usually needs the same response as the last one. */
  private @Nullable Cached last;

  Delivery(Feeds feeds, SerialExecutor executor, WatchCounts counts, long backlogBytesMax) {
    this.feeds = feeds;
    this.executor = executor;
    this.counts = counts;
    this.backlogBytesMax = backlogBytesMax;
  }

  /** Starts a new watcher. Prefers an existing feed to the one that checked its permission. */
  void begin(Watcher watcher, Feed pendingFeed) {
    if (watcher.next <= pendingFeed.createdRevision) {
      // Backlogs are not used for past revisions: only the member knows what is compacted.
      place(watcher, feed -> !feed.isCreated() && feed.backlog.first() == watcher.next);
      feeds.close(pendingFeed);
      return;
    }
    Feed existing =
        feeds.find(
            watcher.stream.caller,
            pendingFeed.span,
            watcher.next,
            feed -> feed.isLive() && feed.suits(watcher.selection));
    if (existing == null) {
      feeds.share(pendingFeed, watcher.next);
      attach(watcher, pendingFeed);
    } else {
      feeds.close(pendingFeed);
      attach(watcher, existing);
    }
  }

  /** Finds feeds for watchers that have none, in an order that lets them share. */
  void place(Collection<Watcher> watchers) {
    watchers.stream()
        .sorted(
            Comparator.<Watcher>comparingLong(watcher -> watcher.next)
                .thenComparing(watcher -> watcher.selection.span(), Span.OUTER_FIRST))
        .forEachOrdered(this::deliver);
  }

  private void place(Watcher watcher, Predicate<Feed> isSuitable) {
    Span span = watcher.selection.span();
    boolean isExact = watcher.needsExactFeed;
    watcher.needsExactFeed = false;
    Predicate<Feed> serves =
        other -> isExact ? other.isExactly(watcher.selection) : other.suits(watcher.selection);
    Feed feed = feeds.find(watcher.stream.caller, span, watcher.next, isSuitable.and(serves));
    if (feed == null) {
      // Starts one revision early: a member reports no progress while a watch starts in its future.
      feed =
          feeds.open(
              watcher.stream.caller,
              span,
              !isExact || watcher.selection.hasPrevKv(),
              Math.max(watcher.floor, watcher.next - 1),
              watcher.needsOwnLink);
      feeds.share(feed, watcher.next);
    }
    attach(watcher, feed);
  }

  private void attach(Watcher watcher, Feed feed) {
    feed.add(watcher);
    deliver(watcher);
  }

  /** Stores events until the next {@link #flush}, or until a large feed has waited for more. */
  void append(Feed feed, WatchResponse response) {
    long from = feed.backlog.next();
    long bytes = feed.append(response);
    if (bytes == 0) {
      return;
    }
    counts.backlogBytes.add(bytes);
    batches.add(feed);
    if (feed.size() < LARGE) {
      due.add(feed);
    } else if (lingering.putIfAbsent(feed, from) == null) {
      linger(feed, 1);
    }
  }

  private void linger(Feed feed, int round) {
    long before = feed.backlog.next();
    executor.schedule(
        LINGER_PER_1000_WATCHERS.multipliedBy(feed.size() / LARGE),
        () -> {
          if (feed.backlog.next() > before && round < LINGERS_MAX) {
            linger(feed, round + 1);
          } else {
            sendDue(feed);
          }
        });
  }

  /** Sends the new events, then drops the oldest ones that exceed the limit. */
  void flush() {
    due.forEach(this::sendDue);
    due.clear();
    last = null;
    while (counts.backlogBytes() > backlogBytesMax) {
      Feed feed = batches.remove();
      if (feed.backlog.oldest() >= lingering.getOrDefault(feed, Long.MAX_VALUE)) {
        sendDue(feed);
      }
      counts.backlogBytes.add(-feed.backlog.dropOldest());
    }
  }

  /** Releases closed feeds. Their keys and streams need memory that the limit does not count. */
  void dropClosed() {
    for (int left = batches.size(); left > 0; left--) {
      Feed feed = batches.remove();
      if (feed.link.has(feed)) {
        batches.add(feed);
      } else {
        counts.backlogBytes.add(-feed.backlog.dropOldest());
      }
    }
  }

  private void sendDue(Feed feed) {
    lingering.remove(feed);
    feed.takeDue().forEach(this::deliver);
  }

  /** Sends one watcher the events that its large feed holds back. The watcher keeps its feed. */
  void sendNow(Watcher watcher) {
    if (!watcher.isBehind && lingering.containsKey(watcher.feed())) {
      deliver(watcher);
    }
  }

  /** Continues the blocked watchers of a stream. */
  void resume(ClientStream stream) {
    for (int left = stream.blocked.size(); left > 0 && stream.isReady(); left--) {
      Watcher watcher = stream.blocked.iterator().next();
      stream.blocked.remove(watcher);
      deliver(watcher);
    }
  }

  /** Afterwards the watcher is up to date with a feed, or it is blocked. */
  private void deliver(Watcher watcher) {
    ClientStream stream = watcher.stream;
    Feed feed = watcher.feed();
    watcher.next = watcher.position();
    watcher.isBehind = true;
    if (feed == null || watcher.next < feed.backlog.first()) {
      feeds.detach(watcher);
      if (stream.isReady()) {
        place(watcher, other -> other.isLive() || watcher.next - other.backlog.next() <= LAG_MAX);
      } else {
        stream.blocked.add(watcher);
      }
      return;
    }
    watcher.next = Math.max(watcher.next, Math.min(watcher.start, feed.backlog.next()));
    while (watcher.next < feed.backlog.next()) {
      if (watcher.next >= stream.limit || !stream.isReady() || !sendSlice(watcher, feed)) {
        stream.blocked.add(watcher);
        return;
      }
    }
    watcher.isBehind = false;
  }

  /** Returns false if there is no room for it now. */
  private boolean sendSlice(Watcher watcher, Feed feed) {
    ClientStream stream = watcher.stream;
    Backlog.Query query =
        new Backlog.Query(
            watcher.selection,
            watcher.next,
            Math.min(feed.backlog.next(), stream.limit),
            feed.size() >= BATCHING_WATCHERS_MIN ? JOINED_BYTES_MAX : 0);
    if (last == null || last.feed != feed || !last.query.equals(query)) {
      last = new Cached(feed, query, feed.backlog.read(query));
    }
    Backlog.Slice slice = last.slice;
    if (!stream.offer(watcher, slice.fragments())) {
      return false;
    }
    counts.sharedEvents.add(feed.size() > 1 ? slice.events() : 0);
    stream.reported = Math.max(stream.reported, slice.lastRevision());
    watcher.next = slice.next();
    watcher.isActive |= slice.events() > 0;
    return true;
  }

  /**
   * Ends a feed if another one can serve its watchers, if it is too wide, or if all its clients
   * have stopped reading.
   */
  void review(Feed feed) {
    long from = Long.MAX_VALUE;
    for (Watcher watcher : feed.watchers()) {
      if (watcher.position() < feed.backlog.first()) {
        feeds.detach(watcher); // It is blocked, and gets another feed when its client reads again.
      } else {
        from = Math.min(from, watcher.position());
      }
    }
    if (feed.unwanted > UNWANTED_MAX && !feed.hasWatcherOfWholeRange()) {
      place(feeds.close(feed));
    } else if (feed.hasAdvanced || feed.isLive()) {
      Feed target =
          feeds.find(
              feed.link.caller,
              feed.span,
              from,
              other -> other != feed && other.isLive() && (other.hasPrevKv || !feed.hasPrevKv));
      if (target != null) {
        feeds.close(feed).forEach(watcher -> attach(watcher, target));
      }
    }
  }
}
