package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortOrder;
import io.cornerstone.protocol.wire.RangeRequest.SortTarget;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RangeStreamResponse;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.caller.Callers;
import io.grpc.Context;
import io.grpc.SynchronizationContext;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Streams the result of a range request in several parts. Merged, they equal the response of a
 * single range request.
 *
 * <p>All parts are read at the revision of the first one. If that revision is compacted in the
 * meantime, the stream fails. The next part is read only when the client is ready for it.
 *
 * <p>Results that must be sorted or filtered are read completely and sent in one part.
 */
final class RangeParts {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** Number of keys in the first part. Later parts are adjusted to approach {@link #PART_BYTES}. */
  private static final int KEYS_FIRST = 16;

  private static final int KEYS_MAX = 4096;
  private static final long PART_BYTES = 256 * 1024;

  private final MemberApi member;
  private final RangeRequest request;
  private final ServerCallStreamObserver<RangeStreamResponse> client;
  private final Context call = Callers.keepCaller();

  // Serializes callbacks from gRPC threads and member threads.
  private final SynchronizationContext turn =
      new SynchronizationContext((thread, failure) -> fail(failure));

  // The fields below are accessed only within the context.
  private RangeRequest next;
  private long revision; // Store revision of the first part; 0 before it was read.
  private long count;
  private long sent;
  private int keys = KEYS_FIRST;
  private boolean reading;
  private boolean ended;

  private RangeParts(
      MemberApi member,
      RangeRequest request,
      ServerCallStreamObserver<RangeStreamResponse> client) {
    this.member = member;
    this.request = request;
    this.next = request;
    this.client = client;
  }

  static void start(
      MemberApi member,
      RangeRequest request,
      ServerCallStreamObserver<RangeStreamResponse> client) {
    RangeParts parts = new RangeParts(member, request, client);
    client.setOnCancelHandler(() -> parts.turn.execute(() -> parts.ended = true));
    client.setOnReadyHandler(() -> parts.turn.execute(parts::read));
    parts.turn.execute(parts::read);
  }

  /** Returns whether the result can be split: it is in key order and not filtered. */
  private boolean comesInParts() {
    return request.getSortOrder() == SortOrder.NONE
        && request.getSortTarget() == SortTarget.KEY
        && !request.getCountOnly()
        && request.getMinModRevision() == 0
        && request.getMaxModRevision() == 0
        && request.getMinCreateRevision() == 0
        && request.getMaxCreateRevision() == 0;
  }

  private void read() {
    if (ended || reading || (revision != 0 && !client.isReady())) {
      return;
    }
    reading = true;
    RangeRequest page = comesInParts() ? next.toBuilder().setLimit(pageKeys()).build() : request;
    // The first request counts the keys of the whole range; later ones do not need to.
    boolean isFirst = revision == 0;
    CompletableFuture<RangeResult> result =
        Callers.in(
            call,
            () ->
                Callers.act(
                    caller -> isFirst ? member.range(page, caller) : member.page(page, caller)));
    var _ =
        result.whenComplete((found, failure) ->
            turn.execute(() -> {
              reading = false;
              if (found != null) {
                found(found);
              } else if (comesInParts() && keys > 1 && isTooLarge(failure)) {
                keys = 1;
                read();
              } else {
                fail(
                    failure == null
                        ? new NullPointerException("neither result nor failure")
                        : failure);
              }
            }));
  }

  private static boolean isTooLarge(@Nullable Throwable failure) {
    return failure instanceof ReadAllowance.ExceededException
        || (failure != null && isTooLarge(failure.getCause()));
  }

  private long pageKeys() {
    return request.getLimit() > 0 ? Math.min(keys, request.getLimit() - sent) : keys;
  }

  private void found(RangeResult found) {
    if (ended) {
      return;
    }
    if (revision == 0) {
      revision = found.revision();
      count = found.count();
    }
    sent += found.kvs().size();
    boolean limitReached = request.getLimit() > 0 && sent >= request.getLimit();
    if (!comesInParts() || !found.more() || limitReached) {
      end(found.kvs(), found.more());
    } else {
      part(found.kvs());
    }
  }

  private void part(List<KeyValue> kvs) {
    RangeResponse part = RangeResponse.newBuilder().addAllKvs(kvs).build();
    client.onNext(RangeStreamResponse.newBuilder().setRangeResponse(part).build());
    int bytes = part.getSerializedSize();
    keys = bytes > PART_BYTES ? Math.max(1, keys / 2) : Math.min(KEYS_MAX, keys * 2);
    next =
        request.toBuilder()
            .setKey(kvs.getLast().getKey().concat(ZERO))
            .setRevision(request.getRevision() > 0 ? request.getRevision() : revision)
            .setSerializable(true) // This member has already applied that revision.
            .build();
    read();
  }

  private void end(List<KeyValue> kvs, boolean more) {
    ended = true;
    client.onNext(
        RangeStreamResponse.newBuilder()
            .setRangeResponse(
                RangeResponse.newBuilder()
                    .setHeader(member.header(revision))
                    .addAllKvs(kvs)
                    .setCount(count)
                    .setMore(more))
            .build());
    client.onCompleted();
  }

  private void fail(Throwable failure) {
    if (!ended) {
      ended = true;
      client.onError(Statuses.of(failure).asRuntimeException());
    }
  }
}
