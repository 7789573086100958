package io.cornerstone.client.internal.watch;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the {@link WatchMux} use its own watch ids, also if the server does not. Pure; there is one
 * for each stream.
 *
 * <p>etcd's gRPC proxy ignores the id in a create request, counts from 0, and answers in any order.
 * So create requests are sent one at a time, and the response names the id. Once a server has
 * accepted an id of the client, which is never 0, all messages pass unchanged and without waiting.
 *
 * <p>That proxy also serves watchers of the same range from one watch at a member, and loses events
 * when it does. It merges a watcher that is still catching up into a current one, and any watcher
 * into one that has ended as compacted. So a server that chooses the ids gets a range that no other
 * watcher has: a slightly wider one, whose further events the multiplexer drops. If the user has no
 * permission for that range, the watcher gets the exact one.
 */
final class WatchIds {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final String EMPTY_RANGE = "mvcc: watcher range is empty";

  /** A range without an end cannot be wider. It ends at the keys with so many leading 0xff. */
  private static final int OPEN_END_BYTES = 64;

  private enum Chooser {
    UNKNOWN,
    CLIENT,
    SERVER
  }

  /** A create request that is unanswered. */
  private record Asked(WatchCreateRequest request, boolean hasOwnRange) {}

  private final Consumer<WatchRequest> stream;
  private final LongSupplier random;

  /** At most one request for each id of the client, oldest first. */
  private final Map<Long, WatchRequest> waiting = new LinkedHashMap<>();

  private final Map<Long, Long> byServerId = new HashMap<>();
  private final Map<Long, Long> byClientId = new HashMap<>();
  private Chooser chooser = Chooser.UNKNOWN;
  private @Nullable Asked asked;
  private long lastServerId = -1;

  WatchIds(Consumer<WatchRequest> stream, LongSupplier random) {
    this.stream = stream;
    this.random = random;
  }

  /** Whether all further create requests wait for the response to one. */
  boolean isBlocked() {
    return asked != null;
  }

  /** Whether the server has accepted an id of the client, which etcd's proxy never does. */
  boolean areOfClient() {
    return chooser == Chooser.CLIENT;
  }

  /** Sends a request, now or after the earlier ones. Try to {@link #withdraw} before a cancel. */
  void send(WatchRequest request) {
    long id =
        request.hasCreateRequest()
            ? request.getCreateRequest().getWatchId()
            : request.getCancelRequest().getWatchId();
    waiting.put(id, request);
    sendWaiting();
  }

  /** Drops a create request that still waits. Returns false if it was sent. */
  boolean withdraw(long id) {
    return waiting.remove(id) != null;
  }

  /** Returns the response with the id of the client; null if it concerns no watcher. */
  @Nullable WatchResponse receive(WatchResponse response) {
    if (chooser == Chooser.CLIENT) {
      return response;
    }
    if (response.getCreated()) {
      WatchResponse answer = onCreated(response);
      sendWaiting();
      return answer;
    }
    Long id = byServerId.get(response.getWatchId());
    if (id == null) {
      return null;
    }
    if (response.getCanceled() && response.getCompactRevision() == 0) {
      forget(id); // A compacted watcher stays until the client cancels it.
    }
    return response.toBuilder().setWatchId(id).build();
  }

  private void sendWaiting() {
    while (asked == null && !waiting.isEmpty()) {
      WatchRequest request = requireNonNull(waiting.remove(waiting.keySet().iterator().next()));
      if (chooser == Chooser.CLIENT) {
        stream.accept(request);
      } else if (request.hasCreateRequest()) {
        ask(request.getCreateRequest(), chooser == Chooser.SERVER);
      } else {
        Long serverId = forget(request.getCancelRequest().getWatchId());
        if (serverId != null) {
          stream.accept(WatchWire.cancel(serverId));
        }
      }
    }
  }

  private void ask(WatchCreateRequest request, boolean wantsOwnRange) {
    boolean hasOwnRange = wantsOwnRange && !isEmpty(request);
    asked = new Asked(request, hasOwnRange);
    WatchCreateRequest sent = hasOwnRange ? withOwnRange(request) : request;
    stream.accept(WatchRequest.newBuilder().setCreateRequest(sent).build());
  }

  private @Nullable WatchResponse onCreated(WatchResponse response) {
    Asked question = asked;
    long serverId = response.getWatchId();
    if (question == null || (!response.getCanceled() && serverId <= lastServerId)) {
      return null; // A proxy may repeat the response when it reconnects.
    }
    asked = null;
    if (response.getCanceled()) {
      return onRejected(question, response);
    }
    long id = question.request().getWatchId();
    if (chooser == Chooser.UNKNOWN && serverId == id) {
      chooser = Chooser.CLIENT;
      return response;
    }
    lastServerId = serverId;
    if (chooser == Chooser.UNKNOWN) {
      chooser = Chooser.SERVER;
      stream.accept(WatchWire.cancel(serverId)); // It may share the watch of others.
      ask(question.request(), true);
      return null;
    }
    byServerId.put(serverId, id);
    byClientId.put(id, serverId);
    return response.toBuilder().setWatchId(id).build();
  }

  private @Nullable WatchResponse onRejected(Asked question, WatchResponse response) {
    String reason = response.getCancelReason();
    if (question.hasOwnRange()
        && CancelReasons.error(reason).orElse(null) == EtcdError.PERMISSION_DENIED) {
      ask(question.request(), false);
      return null;
    }
    return response.toBuilder()
        .setWatchId(question.request().getWatchId())
        .setCancelReason(reason.isEmpty() && isEmpty(question.request()) ? EMPTY_RANGE : reason)
        .build();
  }

  /** Returns the id that the server had for the watcher, if any. */
  private @Nullable Long forget(long id) {
    Long serverId = byClientId.remove(id);
    if (serverId != null) {
      byServerId.remove(serverId);
    }
    return serverId;
  }

  private WatchCreateRequest withOwnRange(WatchCreateRequest request) {
    ByteString end = request.getRangeEnd();
    if (end.equals(ZERO)) {
      byte[] last = new byte[OPEN_END_BYTES];
      Arrays.fill(last, (byte) 0xff);
      end = ByteString.copyFrom(last);
    } else if (end.isEmpty()) {
      end = request.getKey().isEmpty() ? ZERO : request.getKey();
    }
    byte[] suffix = ByteBuffer.allocate(1 + Long.BYTES).putLong(1, random.getAsLong()).array();
    return request.toBuilder().setRangeEnd(end.concat(ByteString.copyFrom(suffix))).build();
  }

  private static boolean isEmpty(WatchCreateRequest request) {
    ByteString end = request.getRangeEnd();
    return !end.isEmpty()
        && !end.equals(ZERO)
        && ByteString.unsignedLexicographicalComparator().compare(request.getKey(), end) >= 0;
  }
}
