package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.MemberStream;
import io.cornerstone.cli.proxy.upstream.Reply;
import io.cornerstone.cli.proxy.upstream.Upstream;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusResponse;
import io.cornerstone.protocol.wire.WatchCancelRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchProgressRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A watch stream to a member, with the token of one caller, and the feeds on it. */
final class Link {
  /** The watch id of a response that concerns no single watcher. */
  static final long NO_WATCHER = -1;

  private static final MethodDescriptor<byte[], byte[]> STATUS =
      Wire.raw(MaintenanceGrpc.getStatusMethod());
  private static final int CREATING_MAX = 4096;
  private static final long STATUS_SECONDS = 10;
  private static final Pattern OLD_VERSION = Pattern.compile("3\\.([0-5])\\.(\\d{1,4}).*");
  private static final WatchRequest PROGRESS =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  /** Whether the member's answers to progress requests can be used. */
  private enum ProgressSupport {
    UNKNOWN,
    CHECKING,
    RELIABLE,
    UNRELIABLE
  }

  /** Receives what the member reports about open feeds. */
  interface Listener {
    /** The member has answered a create request; it may have refused it. */
    void onCreated(Feed feed, WatchResponse response);

    /** The member has sent events, a progress notification, or a cancellation. */
    void onResponse(Feed feed, WatchResponse response);

    /** The member has answered a progress request. */
    void onProgress(Feed feed, ResponseHeader header);

    void onLost(Link link, Status status);
  }

  final Caller caller;

  /** Whether the link serves only one feed, which is then the cause of an oversized message. */
  final boolean isExclusive;

  private final MemberStream<WatchResponse> stream;
  private final Executor executor;
  private final Listener listener;
  private final Map<Long, Feed> feeds = new LinkedHashMap<>();

  /** Ids of unanswered create requests. A refusal has no id, but answers come in order. */
  private final Deque<Long> creating = new ArrayDeque<>();

  private ProgressSupport progressSupport = ProgressSupport.UNKNOWN;

  /** Sequence number of the oldest unanswered progress request; 0 if there is none. */
  private long asked;

  private boolean mayAskAgain;

  Link(Caller caller, Upstream member, boolean isExclusive, Executor executor, Listener listener) {
    this.caller = caller;
    this.isExclusive = isExclusive;
    this.stream =
        new MemberStream<>(member, WatchGrpc.getWatchMethod(), WatchResponse.parser(), executor);
    this.executor = executor;
    this.listener = listener;
  }

  void start() {
    stream.start(caller, this::received, status -> listener.onLost(this, status));
  }

  Upstream member() {
    return stream.member();
  }

  List<Feed> feeds() {
    return List.copyOf(feeds.values());
  }

  boolean has(Feed feed) {
    return feeds.containsKey(feed.id);
  }

  boolean isEmpty() {
    return feeds.isEmpty();
  }

  /**
   * Returns whether a feed that starts in the past may use this link. After the first progress
   * request it may not: a late answer would seem to include that feed, which would skip its events.
   */
  boolean acceptsHistory() {
    return progressSupport == ProgressSupport.UNKNOWN;
  }

  /**
   * Returns whether new feeds need another link, since the member does not keep up with this one.
   */
  boolean isCongested() {
    return creating.size() >= CREATING_MAX;
  }

  boolean lacksProgress() {
    return progressSupport == ProgressSupport.UNRELIABLE;
  }

  void add(Feed feed, long startRevision) {
    feeds.put(feed.id, feed);
    creating.add(feed.id);
    WatchCreateRequest.Builder create =
        WatchCreateRequest.newBuilder()
            .setWatchId(feed.id)
            .setKey(feed.span.key())
            .setRangeEnd(feed.span.rangeEnd())
            .setStartRevision(startRevision)
            .setPrevKv(feed.hasPrevKv)
            .setProgressNotify(true);
    stream.send(WatchRequest.newBuilder().setCreateRequest(create).build());
  }

  /** Cancels a feed without waiting for the member. The link ends with its last feed. */
  void remove(Feed feed) {
    feeds.remove(feed.id);
    if (feeds.isEmpty()) {
      stream.cancel();
    } else {
      stream.send(
          WatchRequest.newBuilder()
              .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(feed.id))
              .build());
    }
  }

  /** Allows one more progress request: a member ignores those that it cannot answer at once. */
  void tick() {
    mayAskAgain = true;
  }

  /**
   * Asks for progress, unless a request of this tick is still unanswered. The answer sets {@link
   * Feed#confirmed} to the number.
   */
  void askProgress(long number) {
    if (progressSupport == ProgressSupport.UNKNOWN) {
      progressSupport = ProgressSupport.CHECKING;
      CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(STATUS_SECONDS, TimeUnit.SECONDS);
      var _ =
          member()
              .call(STATUS, caller.headers(), new byte[0], options)
              .thenAcceptAsync(reply -> checked(reply, number), executor);
    } else if (progressSupport == ProgressSupport.RELIABLE
        && (asked == 0 || mayAskAgain)
        && stream.isReady()) {
      asked = asked == 0 ? number : asked;
      mayAskAgain = false;
      stream.send(PROGRESS);
    }
  }

  private void checked(Reply reply, long number) {
    progressSupport =
        switch (reply.status().getCode()) {
          case OK ->
              hasReliableProgress(reply.parse(StatusResponse.parser()).getVersion())
                  ? ProgressSupport.RELIABLE
                  : ProgressSupport.UNRELIABLE;
          // Only newer releases refuse a Status call.
          case PERMISSION_DENIED, UNAUTHENTICATED, INVALID_ARGUMENT -> ProgressSupport.RELIABLE;
          case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> ProgressSupport.UNKNOWN;
          default -> ProgressSupport.UNRELIABLE;
        };
    if (progressSupport == ProgressSupport.RELIABLE) {
      askProgress(number);
    }
  }

  /** Before 3.4.31 and 3.5.13, etcd may report progress ahead of events that it has yet to send. */
  static boolean hasReliableProgress(String version) {
    Matcher old = OLD_VERSION.matcher(version);
    if (!old.matches()) {
      return true;
    }
    int patch = Integer.parseInt(old.group(2));
    return (old.group(1).equals("5") && patch >= 13) || (old.group(1).equals("4") && patch >= 31);
  }

  private void received(WatchResponse response) {
    if (!response.getCreated() && response.getWatchId() == NO_WATCHER) {
      progressed(response.getHeader());
      return;
    }
    Feed feed =
        response.getCreated() ? feeds.get(creating.poll()) : feeds.get(response.getWatchId());
    if (feed != null && response.getCreated()) {
      listener.onCreated(feed, response);
    } else if (feed != null) {
      listener.onResponse(feed, response);
    }
  }

  private void progressed(ResponseHeader header) {
    for (Feed feed : feeds()) {
      if (feed.isCreated()) {
        feed.confirmed = Math.max(feed.confirmed, asked);
        listener.onProgress(feed, header);
      }
    }
    asked = 0;
  }
}
