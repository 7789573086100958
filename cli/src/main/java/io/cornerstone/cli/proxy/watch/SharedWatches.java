package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.NewestRevision;
import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.cli.proxy.watch.FailoverRule.Loss;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.watch.EventLimit;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The Watch service of the proxy. All state of this package belongs to one serial executor.
 *
 * <p>Every create request goes to a member with the token of its client, so the member checks range
 * and permission, and supplies the revision. If a {@link Feed} already covers the range, the
 * watcher joins it, and its own watch is cancelled.
 *
 * <p>A {@link Watcher} knows the first revision that it has not received, and reads only from a
 * feed that has all events from there on. So it can change feeds at any time without losing or
 * repeating an event: when a member fails, when feeds are merged, or when its client was too slow
 * for the {@link Backlog}. When a feed ends, {@link FailoverRule} decides for each of its watchers.
 */
public final class SharedWatches implements ServerCallHandler<byte[], byte[]> {
  private static final Duration TICK = Duration.ofMillis(100);

  /** Progress keeps quiet feeds ahead of compactions, and lets them be merged. */
  private static final int TICKS_PER_POLL = 50;

  /** Without a member for this long, the streams end, so that clients can try another proxy. */
  private static final int DISCONNECTED_TICKS_MAX = 100;

  private static final int TICKS_PER_CLEANUP = 10;

  /** A stream takes no further events while this much waits for its connection. */
  private static final int UNSENT_BYTES_MAX = 8 << 10;

  private static final String DUPLICATE_ID = "mvcc: duplicate watch ID provided on the WatchStream";
  private static final Status NO_MEMBER =
      Status.UNAVAILABLE.withDescription("grpc-proxy: no member is reachable");
  private static final Status NOT_RESUMED =
      Status.UNAVAILABLE.withDescription("grpc-proxy: a member refused to continue a watch");

  /**
   * @param fragmentBytes size at which responses are split for watchers that allow it
   * @param backlogBytesMax memory for the recent events of all feeds
   * @param progressInterval interval of the proxy's own progress notifications
   * @param clients limits the watchers
   */
  public record Options(
      int fragmentBytes, long backlogBytesMax, Duration progressInterval, ClientMemory clients) {}

  private final Upstreams members;
  private final NewestRevision newest;
  private final SerialExecutor executor;
  private final Options options;
  private final WatchCounts counts = new WatchCounts();
  private final FromMembers fromMembers = new FromMembers();
  private final Feeds feeds;
  private final Delivery delivery;
  private final ProgressRequests progress;
  private final LargeRevisions largeRevisions;
  private final Set<ClientStream> streams = new LinkedHashSet<>();

  // Work for the next tick: watchers and create requests of lost links, and feeds to review.
  private final Set<Watcher> orphans = new LinkedHashSet<>();
  private final Set<ClientStream> retries = new LinkedHashSet<>();
  private final Set<Feed> changed = new LinkedHashSet<>();

  private ResponseHeader lastHeader = ResponseHeader.getDefaultInstance();
  private boolean isFlushQueued;
  private long ticks;
  private long disconnectedTicks;

  public SharedWatches(
      Upstreams members, NewestRevision newest, SerialExecutor executor, Options options) {
    this.members = members;
    this.newest = newest;
    this.executor = executor;
    this.options = options;
    this.feeds = new Feeds(members, executor, fromMembers, counts);
    this.delivery = new Delivery(feeds, executor, counts, options.backlogBytesMax);
    this.progress = new ProgressRequests(delivery, this::header);
    this.largeRevisions = new LargeRevisions(members, executor, new FromRelays());
  }

  /** Starts the timers. */
  public void start() {
    executor.schedule(TICK, this::tick);
    executor.schedule(options.progressInterval, this::notifyIdleWatchers);
  }

  public WatchCounts counts() {
    return counts;
  }

  @Override
  public ServerCall.Listener<byte[]> startCall(ServerCall<byte[], byte[]> call, Metadata headers) {
    ClientStream stream = new ClientStream(call, Caller.of(headers), this::resume);
    call.setOnReadyThreshold(UNSENT_BYTES_MAX);
    call.sendHeaders(new Metadata());
    call.request(1);
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(byte[] message) {
        try {
          WatchRequest request = Wire.parse(WatchRequest.parser(), message);
          executor.execute(() -> serve(stream, request));
        } catch (StatusRuntimeException e) {
          executor.execute(() -> end(stream, e.getStatus()));
        }
      }

      @Override
      public void onReady() {
        resume(stream);
      }

      @Override
      public void onCancel() {
        executor.execute(() -> end(stream, Status.CANCELLED));
      }

      @Override
      public void onComplete() {
        onCancel(); // gRPC itself closes a call after an exception on its event loop.
      }
    };
  }

  private void resume(ClientStream stream) {
    executor.execute(() -> {
      largeRevisions.resume(stream);
      stream.resumeRequests();
      delivery.resume(stream);
    });
  }

  private void serve(ClientStream stream, WatchRequest request) {
    if (stream.hasEnded()) {
      return;
    }
    if (request.hasCreateRequest()) {
      streams.add(stream);
      stream.beginCreate(request.getCreateRequest());
      askMember(stream);
      return;
    }
    if (request.hasCancelRequest()) {
      Watcher watcher = stream.watchers.get(request.getCancelRequest().getWatchId());
      if (watcher != null) {
        cancel(watcher, WatchResponse.newBuilder().setHeader(header(newest.get())));
      }
    } else if (request.hasProgressRequest()) {
      progress.add(stream);
      flushSoon();
    }
    stream.requestDone();
  }

  /** Opens a watch from now on. A negative start revision is passed on for the member to refuse. */
  private void askMember(ClientStream stream) {
    WatchCreateRequest request = stream.creating();
    Feed pendingFeed =
        feeds.open(
            stream.caller,
            Span.of(request),
            true,
            Math.min(0, request.getStartRevision()),
            stream.needsOwnLink());
    pendingFeed.awaitedBy(stream);
    stream.attempted(pendingFeed);
  }

  private void create(ClientStream stream, Feed pendingFeed, WatchResponse answer) {
    WatchCreateRequest request = stream.creating();
    long wanted = request.getWatchId();
    String refusal = answer.getCanceled() ? answer.getCancelReason() : admit(stream, request);
    if (refusal != null) {
      feeds.close(pendingFeed);
      stream.send(
          answer.toBuilder()
              .setWatchId(Link.NO_WATCHER)
              .setCanceled(true)
              .setCancelReason(refusal));
      return;
    }
    long id = wanted == 0 ? stream.pickId() : wanted;
    Watcher watcher =
        new Watcher(stream, id, request, pendingFeed.createdRevision, options.fragmentBytes);
    stream.add(watcher, pendingFeed.createdRevision);
    counts.watchers.increment();
    stream.send(answer.toBuilder().setWatchId(id));
    delivery.begin(watcher, pendingFeed);
  }

  /** Reserves the memory of a watcher, or returns why it is refused. */
  private @Nullable String admit(ClientStream stream, WatchCreateRequest request) {
    if (request.getWatchId() != 0 && stream.watchers.containsKey(request.getWatchId())) {
      return DUPLICATE_ID;
    }
    return options.clients.tryReserve(Use.WATCHER, Watcher.heapBytes(Span.of(request)))
        ? null
        : options.clients.refusal(Use.WATCHER);
  }

  private void cancel(Watcher watcher, WatchResponse.Builder last) {
    remove(watcher);
    watcher.stream.send(last.setWatchId(watcher.id).setCanceled(true));
  }

  private void remove(Watcher watcher) {
    feeds.detach(watcher);
    orphans.remove(watcher);
    largeRevisions.remove(watcher);
    if (watcher.stream.remove(watcher)) {
      counts.watchers.decrement();
      options.clients.release(Use.WATCHER, Watcher.heapBytes(watcher.selection.span()));
    }
  }

  private void end(ClientStream stream, Status status) {
    if (stream.hasEnded()) {
      return;
    }
    List.copyOf(stream.watchers.values()).forEach(this::remove);
    Feed pendingFeed = stream.pendingFeed();
    if (pendingFeed != null) {
      feeds.close(pendingFeed);
    }
    streams.remove(stream);
    retries.remove(stream);
    stream.close(status);
  }

  /** Schedules a flush after the queued responses, so that events are batched under load. */
  private void flushSoon() {
    if (!isFlushQueued) {
      isFlushQueued = true;
      executor.execute(() -> {
        isFlushQueued = false;
        delivery.flush();
        progress.answer();
      });
    }
  }

  private void tick() {
    ticks++;
    for (Link link : feeds.links()) {
      link.tick();
      if (members.shouldLeave(link.member())) {
        fromMembers.onLost(link, NO_MEMBER);
      } else if (ticks % TICKS_PER_POLL == 0) {
        progress.ask(link);
      }
    }
    reconnect();
    largeRevisions.tick();
    delivery.flush(); // Before a merge, so that history is sent as the member has grouped it.
    changed.forEach(delivery::review);
    changed.removeIf(feed -> !feed.link.has(feed) || feed.isLive() || feed.link.lacksProgress());
    changed.forEach(feed -> progress.ask(feed.link)); // Only progress shows that history has ended.
    if (ticks % TICKS_PER_CLEANUP == 0) {
      delivery.dropClosed();
    }
    progress.tick();
    flushSoon();
    executor.schedule(TICK, this::tick);
  }

  private void reconnect() {
    if (members.isConnected()) {
      disconnectedTicks = 0;
      delivery.place(orphans);
      orphans.clear();
      retries.forEach(this::askMember);
      retries.clear();
    } else if (++disconnectedTicks > DISCONNECTED_TICKS_MAX) {
      List.copyOf(streams).forEach(stream -> end(stream, NO_MEMBER));
    }
  }

  /** A member sends no notifications on a busy feed, although some of its watchers may be idle. */
  private void notifyIdleWatchers() {
    for (ClientStream stream : streams) {
      for (Watcher watcher : stream.watchers.values()) {
        if (!watcher.isActive) {
          progress.notifyOfProgress(watcher);
        }
        watcher.beginProgressInterval();
      }
    }
    executor.schedule(options.progressInterval, this::notifyIdleWatchers);
  }

  private ResponseHeader header(long revision) {
    return lastHeader.toBuilder().setRevision(revision).build();
  }

  private final class FromRelays implements LargeRevisions.Listener {
    @Override
    public void onPassed(Watcher watcher) {
      orphans.add(watcher);
    }

    @Override
    public void onCancelled(Watcher watcher, WatchResponse response) {
      if (response.getCompactRevision() != 0 || EventLimit.isReason(response.getCancelReason())) {
        cancel(watcher, response.toBuilder());
      } else {
        end(watcher.stream, NOT_RESUMED);
      }
    }

    @Override
    public void onTooLarge(Watcher watcher, String limit) {
      long revision = Math.max(watcher.next, watcher.start);
      cancel(
          watcher,
          WatchResponse.newBuilder()
              .setHeader(header(revision))
              .setCancelReason(EventLimit.reason(revision, limit)));
    }

    @Override
    public void onFailed(ClientStream stream, Status status) {
      end(stream, status);
    }
  }

  private final class FromMembers implements Link.Listener {
    @Override
    public void onCreated(Feed feed, WatchResponse response) {
      saw(feed, response.getHeader());
      ClientStream creatingStream = feed.creatingStream();
      feed.answered(response.getHeader().getRevision());
      if (creatingStream != null) {
        create(creatingStream, feed, response);
        creatingStream.requestDone();
      } else if (response.getCanceled()) {
        // Usually the token has expired. Only the clients can log in again; they then resume.
        endStreams(feed, NOT_RESUMED);
      }
    }

    @Override
    public void onResponse(Feed feed, WatchResponse response) {
      if (response.getCompactRevision() != 0) {
        failOver(feed, orphan -> FailoverRule.afterCompaction(orphan, response));
      } else if (EventLimit.isReason(response.getCancelReason())) {
        feed.watchers().forEach(delivery::sendNow);
        delivery.flush();
        long feedNext = feed.backlog.next();
        failOver(feed, orphan -> FailoverRule.afterLargeRevision(orphan, response, feedNext));
      } else if (response.getCanceled()) {
        endStreams(feed, NOT_RESUMED);
      } else if (response.getEventsCount() == 0) {
        onProgress(feed, response.getHeader());
        feed.watchers().forEach(progress::notifyOfProgress);
      } else {
        saw(feed, response.getHeader());
        delivery.append(feed, response);
        flushSoon();
      }
    }

    @Override
    public void onProgress(Feed feed, ResponseHeader header) {
      saw(feed, header);
      feed.advance(header.getRevision());
      flushSoon();
    }

    @Override
    public void onLost(Link link, Status status) {
      boolean hasBetterMember = members.shouldLeave(link.member());
      for (Feed feed : link.feeds()) {
        Loss loss = Loss.of(status, hasBetterMember, link.isExclusive, feed.isCreated());
        ClientStream creatingStream = feed.creatingStream();
        if (creatingStream != null && loss.allowsRetry(creatingStream.attempts())) {
          creatingStream.prepareRetry(loss);
          retries.add(creatingStream);
        } else if (creatingStream != null) {
          end(creatingStream, status);
        }
        failOver(feed, orphan -> FailoverRule.afterLoss(orphan, loss, status));
      }
    }

    /** Closes a feed, and does with each of its watchers what the rule decides. */
    private void failOver(Feed feed, Function<FailoverRule.Orphan, FailoverRule.Next> rule) {
      for (Watcher watcher : feeds.close(feed)) {
        if (!watcher.stream.hasEnded()) { // The decision for an earlier watcher may have ended it.
          act(watcher, rule.apply(watcher.orphanOf(feed)));
        }
      }
    }

    private void act(Watcher watcher, FailoverRule.Next next) {
      switch (next) {
        case FailoverRule.Move move -> {
          watcher.prepareMove(move.needs());
          orphans.add(watcher);
        }
        case FailoverRule.Relay(long revision) -> {
          watcher.prepareRelay(revision);
          orphans.remove(watcher);
          watcher.stream.unblock(watcher);
          largeRevisions.add(watcher);
        }
        case FailoverRule.Cancel cancel -> cancel(watcher, cancel.response().toBuilder());
        case FailoverRule.EndStream(Status status) -> end(watcher.stream, status);
      }
    }

    private void endStreams(Feed feed, Status status) {
      feeds.close(feed).forEach(watcher -> end(watcher.stream, status));
    }

    private void saw(Feed feed, ResponseHeader header) {
      lastHeader = header;
      newest.raise(header.getRevision());
      changed.add(feed);
    }
  }
}
