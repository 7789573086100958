package io.cornerstone.client.internal.history;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;

/**
 * How to ask an endpoint for its cluster, and what its reply means. Pure.
 *
 * <p>The question has no token, since a token is valid in one cluster only. It is a call of {@code
 * Status}, which needs no quorum, and which learners and proxies serve too. With access control,
 * newer servers refuse that call. They then get {@link #WATCH}, which they refuse as well, but in a
 * response with a header.
 */
public final class ClusterQuestion {
  /** Only the header of the first response matters. */
  public static final WatchRequest WATCH =
      WatchRequest.newBuilder()
          .setCreateRequest(
              WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(new byte[] {0})))
          .build();

  /** What is known of the cluster of one endpoint. */
  public sealed interface Answer permits Named, Unnamed {}

  /** The endpoint belongs to this cluster. */
  public record Named(long clusterId) implements Answer {}

  /** The endpoint has not named a cluster. */
  public enum Unnamed implements Answer {
    /** The question is under way. */
    PENDING,
    /** The endpoint is down, silent or overloaded. It may name its cluster later. */
    FAILED,
    /** The endpoint works, but will never tell, as etcd's gRPC proxy with access control. */
    NEVER
  }

  private ClusterQuestion() {}

  /** Whether an endpoint whose {@code Status} has failed in this way gets {@link #WATCH}. */
  public static boolean needsWatch(Failure failure) {
    return failure.code() != StatusCode.UNIMPLEMENTED && !isPassing(failure);
  }

  /** The meaning of a response. A header without a cluster id is made up by a proxy. */
  public static Answer answer(ResponseHeader header) {
    return header.getClusterId() == 0 ? Unnamed.NEVER : new Named(header.getClusterId());
  }

  /** The meaning of a failure of the last request. */
  public static Answer answer(Failure failure) {
    return failure.code() != StatusCode.UNIMPLEMENTED && isPassing(failure)
        ? Unnamed.FAILED
        : Unnamed.NEVER;
  }

  private static boolean isPassing(Failure failure) {
    return failure.mayRetry(false) || failure.isOverload();
  }
}
