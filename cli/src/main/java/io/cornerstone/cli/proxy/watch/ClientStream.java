package io.cornerstone.cli.proxy.watch;

import static java.util.Objects.requireNonNull;

import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.rpc.budget.EventRoom;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The watch stream of a client. Its requests are handled one at a time, and only while it reads the
 * responses.
 */
final class ClientStream {
  static final long NO_LIMIT = Long.MAX_VALUE;

  final Caller caller;
  final Map<Long, Watcher> watchers = new HashMap<>(2);

  /** Watchers that continue when the client reads again, in turn. */
  final Set<Watcher> blocked = new LinkedHashSet<>(2);

  /** The create request that waits for a member; or null. */
  private @Nullable WatchCreateRequest creating;

  /** The feed that was opened for {@link #creating}; or null. */
  private @Nullable Feed pendingFeed;

  /** How often {@link #creating} was sent. */
  private int attempts;

  /** Whether an oversized message has ended the last attempt. */
  private boolean needsOwnLink;

  /** The highest revision after which the client would resume one of its watchers. */
  long reported;

  /** Events from this revision on are held back, until a progress request is answered. */
  long limit = NO_LIMIT;

  private final ServerCall<byte[], byte[]> call;
  private final @Nullable EventRoom room = EventRoom.KEY.get();
  private final Runnable onRoom;

  /** Answers that wait for the last fragment of a relayed response; null if there is none. */
  private @Nullable List<byte[]> held;

  private long nextId;
  private boolean wantsRequest;
  private boolean hasEnded;

  /**
   * @param onRoom is called on any thread when events that did not fit may be sent
   */
  ClientStream(ServerCall<byte[], byte[]> call, Caller caller, Consumer<ClientStream> onRoom) {
    this.onRoom = () -> onRoom.accept(this);
    this.call = call;
    this.caller = caller;
  }

  /** Begins a create request, which lasts until {@link #requestDone}. */
  void beginCreate(WatchCreateRequest request) {
    creating = request;
  }

  WatchCreateRequest creating() {
    return requireNonNull(creating);
  }

  /** The create request was sent to a member as this feed. */
  void attempted(Feed feed) {
    pendingFeed = feed;
    attempts++;
  }

  /** The link of the last attempt is lost, and another attempt follows. */
  void prepareRetry(FailoverRule.Loss loss) {
    needsOwnLink = loss.needsOwnLink();
  }

  @Nullable Feed pendingFeed() {
    return pendingFeed;
  }

  int attempts() {
    return attempts;
  }

  boolean needsOwnLink() {
    return needsOwnLink;
  }

  /** Adds a watcher that a member has created at this revision. */
  void add(Watcher watcher, long revision) {
    watchers.put(watcher.id, watcher);
    reported = Math.max(reported, revision);
  }

  /** Returns false if the watcher was removed before. */
  boolean remove(Watcher watcher) {
    unblock(watcher);
    return watchers.remove(watcher.id, watcher);
  }

  /** The watcher does not continue when the client reads again. */
  void unblock(Watcher watcher) {
    blocked.remove(watcher);
  }

  long pickId() {
    while (watchers.containsKey(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  boolean isReady() {
    return held == null && call.isReady();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  void send(WatchResponse.Builder response) {
    send(response.build().toByteArray());
  }

  void send(byte[] response) {
    if (held != null) {
      held.add(response);
    } else {
      write(response);
    }
  }

  private void write(byte[] response) {
    if (!hasEnded) {
      call.sendMessage(response);
    }
  }

  /**
   * Sends one fragment if the client can take it. etcd's clients expect nothing between fragments,
   * so the stream is not ready for others until {@link #endFragments}.
   */
  boolean offerFragment(Watcher watcher, byte[] fragment) {
    if (!call.isReady() || !offer(watcher, List.of(fragment))) {
      return false;
    }
    held = held == null ? new ArrayList<>() : held;
    return true;
  }

  void endFragments() {
    List<byte[]> answers = held == null ? List.of() : held;
    held = null;
    answers.forEach(this::write);
    onRoom.run();
  }

  /** Sends the fragments of a response, unless the memory for unsent responses is used up. */
  boolean offer(Watcher watcher, List<byte[]> fragments) {
    long bytes = 0;
    for (byte[] fragment : fragments) {
      bytes += fragment.length;
    }
    if (room != null && !room.reserve(bytes, onRoom)) {
      return false;
    }
    try {
      fragments.forEach(fragment -> write(watcher.addressed(fragment)));
      return true;
    } finally {
      if (room != null) {
        room.queued();
      }
    }
  }

  /** Reports that all events up to the revision in the header were sent. */
  void sendProgress(long watchId, ResponseHeader header) {
    reported = Math.max(reported, header.getRevision());
    send(WatchResponse.newBuilder().setHeader(header).setWatchId(watchId));
  }

  void requestDone() {
    creating = null;
    pendingFeed = null;
    attempts = 0;
    needsOwnLink = false;
    wantsRequest = true;
    resumeRequests();
  }

  void resumeRequests() {
    if (wantsRequest && isReady()) {
      wantsRequest = false;
      call.request(1);
    }
  }

  void close(Status status) {
    hasEnded = true;
    call.close(status, new Metadata());
  }
}
