package io.cornerstone.cli.proxy.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Answers the progress requests of clients.
 *
 * <p>A client resumes all watchers of a stream after the revision of the answer. So every watcher
 * must have received its events up to that revision, and none may have received a later one. The
 * feeds of a stream can be at different revisions; the events of the faster ones are then held back
 * until the others arrive.
 */
final class ProgressRequests {
  /** Further requests of a stream get no answer, as at a member that is catching up. */
  private static final int WAITING_MAX = 64;

  /** After this time the events continue, and the requests get no answer. */
  private static final int HOLD_TICKS_MAX = 20;

  private static final class Waiting {
    final Deque<Long> numbers = new ArrayDeque<>(2);
    int heldTicks;
  }

  private final Delivery delivery;
  private final LongFunction<ResponseHeader> headers;
  private final Map<ClientStream, Waiting> streams = new LinkedHashMap<>();
  private long lastNumber = 1;

  /**
   * @param headers creates a header with a revision
   */
  ProgressRequests(Delivery delivery, LongFunction<ResponseHeader> headers) {
    this.delivery = delivery;
    this.headers = headers;
  }

  void add(ClientStream stream) {
    if (!stream.watchers.isEmpty()) {
      Deque<Long> numbers = streams.computeIfAbsent(stream, any -> new Waiting()).numbers;
      if (numbers.size() < WAITING_MAX) {
        numbers.add(++lastNumber);
      }
    }
  }

  /** Asks a member for the progress of the feeds on a link. */
  void ask(Link link) {
    link.askProgress(lastNumber);
  }

  void tick() {
    streams.forEach((stream, waiting) ->
        waiting.heldTicks = stream.limit == ClientStream.NO_LIMIT ? 0 : waiting.heldTicks + 1);
  }

  /** Answers the requests that can be answered, and asks the members for the others. */
  void answer() {
    streams.forEach((stream, waiting) -> {
      if (stream.watchers.isEmpty() || waiting.heldTicks > HOLD_TICKS_MAX) {
        waiting.numbers.clear();
        release(stream);
      }
      while (!waiting.numbers.isEmpty()
          && isConfirmed(stream, waiting.numbers.element())
          && finish(stream)) {
        waiting.numbers.remove();
        waiting.heldTicks = 0;
        release(stream);
      }
    });
    streams.values().removeIf(waiting -> waiting.numbers.isEmpty());
  }

  /** Returns whether all feeds of a stream have reported progress since a request. */
  private boolean isConfirmed(ClientStream stream, long number) {
    if (!stream.isReady()) {
      return false;
    }
    boolean isConfirmed = true;
    for (Watcher watcher : stream.watchers.values()) {
      Feed feed = watcher.feed();
      if (feed == null || !feed.isCreated()) {
        return false;
      }
      if (feed.confirmed < number && !feed.link.lacksProgress()) {
        ask(feed.link);
        isConfirmed = false;
      }
    }
    return isConfirmed;
  }

  /** Returns true if the oldest request of a stream was answered, or will never be. */
  private boolean finish(ClientStream stream) {
    long revision = Long.MAX_VALUE;
    long startMax = 0;
    for (Watcher watcher : stream.watchers.values()) {
      delivery.sendNow(watcher);
      revision = Math.min(revision, watcher.position() - 1);
      startMax = Math.max(startMax, watcher.start);
      Feed feed = requireNonNull(watcher.feed());
      if (feed.backlog.next() <= stream.reported) {
        if (feed.link.lacksProgress()) {
          return true;
        }
        ask(feed.link);
      }
    }
    if (revision < stream.reported) {
      stream.limit = stream.reported + 1;
      delivery.resume(stream); // The limit rises if a watcher is created meanwhile.
      return false;
    }
    if (revision >= startMax) { // A member does not answer while a watcher starts in the future.
      stream.sendProgress(Link.NO_WATCHER, headers.apply(revision));
    }
    return true;
  }

  private void release(ClientStream stream) {
    stream.limit = ClientStream.NO_LIMIT;
    delivery.resume(stream);
  }

  /** Sends a progress notification, if the watcher wants them and is up to date. */
  void notifyOfProgress(Watcher watcher) {
    Feed feed = watcher.feed();
    long revision = watcher.position() - 1;
    if (watcher.wantsProgress
        && feed != null
        && feed.isLive()
        && !watcher.isBehind
        && revision >= watcher.start
        && revision < watcher.stream.limit
        && watcher.stream.isReady()) {
      watcher.stream.sendProgress(watcher.id, headers.apply(revision));
    }
  }
}
