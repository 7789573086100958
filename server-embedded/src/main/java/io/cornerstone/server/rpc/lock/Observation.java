package io.cornerstone.server.rpc.lock;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.Event.EventType;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.LeaderResponse;
import io.cornerstone.protocol.wire.WatchCreateRequest.FilterType;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.SynchronizationContext;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Streams the leaders of one election to one client. Watches the leader's key while there is a
 * leader, and looks up the next leader when the key is deleted.
 *
 * <p>A slow client receives every change of leadership, but only the latest value of each leader.
 * The stream ends as soon as its user may no longer read the election.
 */
final class Observation {
  private final MemberApi member;
  private final CallerKv kv;
  private final ByteString prefix;
  private final ServerCallStreamObserver<LeaderResponse> client;

  // Serializes callbacks from gRPC threads and member threads.
  private final SynchronizationContext turn =
      new SynchronizationContext((thread, failure) -> fail(failure));

  // The fields below are accessed only within the context.
  private final ArrayDeque<LeaderResponse> waiting = new ArrayDeque<>();
  private @Nullable KeyWatch watch;
  // Identifies the current watch, so that late responses of previous ones are ignored.
  private long watchNumber;
  private boolean ended;
  private Runnable stopGuarding = () -> {};

  private Observation(
      MemberApi member,
      CallerKv kv,
      ByteString prefix,
      ServerCallStreamObserver<LeaderResponse> client) {
    this.member = member;
    this.kv = kv;
    this.prefix = prefix;
    this.client = client;
  }

  static void start(
      MemberApi member,
      CallerKv kv,
      ByteString prefix,
      ServerCallStreamObserver<LeaderResponse> client) {
    Observation observation = new Observation(member, kv, prefix, client);
    client.setOnCancelHandler(() -> observation.turn.execute(observation::end));
    client.setOnCloseHandler(() -> observation.turn.execute(observation::end));
    client.setOnReadyHandler(() -> observation.turn.execute(observation::send));
    observation.turn.execute(() -> observation.guard(member.access()));
    observation.turn.execute(observation::look);
  }

  /** Checks the permission again when users or permissions change. */
  private void guard(AccessState access) {
    if (!ended) {
      stopGuarding = access.whenOutdated(() -> turn.execute(this::checkPermission));
    }
  }

  private void checkPermission() {
    AccessState access = member.access();
    kv.checkRead(access, prefix); // A refusal ends the stream.
    guard(access);
  }

  /** Looks up the current leader. */
  private void look() {
    stopWatching();
    if (ended) {
      return;
    }
    CompletableFuture<RangeResult> oldest = kv.range(CallerKv.oldest(prefix));
    var _ =
        oldest.whenComplete((found, failure) ->
            turn.execute(() -> {
              if (found != null) {
                found(found);
              } else {
                fail(failure == null ? new NullPointerException() : failure);
              }
            }));
  }

  private void found(RangeResult found) {
    if (ended) {
      return;
    }
    long next = found.revision() + 1;
    long number = ++watchNumber;
    if (found.kvs().isEmpty()) {
      watch =
          KeyWatch.open(
              member.watches(),
              KeyWatch.from(prefix, next)
                  .setRangeEnd(CallerKv.prefixEnd(prefix))
                  .addFilters(FilterType.NODELETE)
                  .build(),
              response -> turn.execute(() -> firstCame(number, response)));
      return;
    }
    KeyValue leader = found.kvs().get(0);
    tell(leader, found.revision());
    follow(leader.getKey(), next, number);
  }

  private void follow(ByteString key, long next, long number) {
    watch =
        KeyWatch.open(
            member.watches(),
            KeyWatch.from(key, next).build(),
            response -> turn.execute(() -> leaderChanged(number, response)));
  }

  /** Handles the first key under a prefix that had no keys. Its owner is the leader. */
  private void firstCame(long number, WatchResponse response) {
    if (number != watchNumber) {
      return;
    }
    if (response.getCanceled()) {
      look();
      return;
    }
    stopWatching();
    KeyValue leader = response.getEvents(0).getKv();
    tell(leader, leader.getModRevision());
    follow(leader.getKey(), leader.getModRevision() + 1, ++watchNumber);
  }

  private void leaderChanged(long number, WatchResponse response) {
    if (number != watchNumber) {
      return;
    }
    for (Event event : response.getEventsList()) {
      if (event.getType() == EventType.DELETE) {
        look();
        return;
      }
      tell(event.getKv(), event.getKv().getModRevision());
    }
    if (response.getCanceled()) {
      look(); // Compacted. Only intermediate values of the leader are lost.
    }
  }

  private void tell(KeyValue leader, long revision) {
    LeaderResponse response =
        LeaderResponse.newBuilder().setHeader(member.header(revision)).setKv(leader).build();
    LeaderResponse last = waiting.peekLast();
    if (last != null && last.getKv().getCreateRevision() == leader.getCreateRevision()) {
      waiting.removeLast();
    }
    waiting.add(response);
    send();
  }

  private void send() {
    while (!ended && client.isReady() && !waiting.isEmpty()) {
      client.onNext(waiting.remove());
    }
  }

  private void fail(Throwable failure) {
    if (!ended) {
      end();
      client.onError(Statuses.uncoded(failure).asRuntimeException());
    }
  }

  private void end() {
    ended = true;
    waiting.clear();
    stopGuarding.run();
    stopWatching();
  }

  private void stopWatching() {
    watchNumber++;
    KeyWatch last = watch;
    watch = null;
    if (last != null) {
      last.close();
    }
  }
}
