package io.cornerstone.client.internal.retry;

import com.google.protobuf.MessageLite;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A failed attempt. It is classified once; retry, failover and the exception depend on its kind.
 *
 * @param kind what it means for the request
 * @param code the gRPC code
 * @param error the etcd error with this text; null if there is none
 * @param text the message of the server or the transport
 */
public record Failure(FailureKind kind, StatusCode code, @Nullable EtcdError error, String text) {
  /**
   * Errors from before a proposal is made. The request was not applied, and another member may
   * accept it.
   */
  private static final Set<EtcdError> NOT_APPLIED =
      EnumSet.of(
          EtcdError.NO_LEADER, EtcdError.NOT_SUPPORTED_FOR_LEARNER, EtcdError.PROPOSAL_DROPPED);

  /** Errors after which the proposal may have been made, and may still be applied. */
  private static final Set<EtcdError> UNKNOWN =
      EnumSet.of(
          EtcdError.TIMEOUT,
          EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL,
          EtcdError.TIMEOUT_DUE_TO_CONNECTION_LOST,
          EtcdError.TIMEOUT_WAIT_APPLIED_INDEX,
          EtcdError.STOPPED,
          EtcdError.LEADER_CHANGED,
          EtcdError.NOT_PRIMARY_LESSOR,
          EtcdError.CANCELED,
          EtcdError.REQUEST_CANCELLED,
          EtcdError.CONTEXT_CANCELED,
          EtcdError.DEADLINE_EXCEEDED,
          EtcdError.CONTEXT_DEADLINE_EXCEEDED);

  /** Codes that only a server returns, not the transport, when it refuses a request. */
  private static final Set<StatusCode> REFUSING =
      EnumSet.of(
          StatusCode.INVALID_ARGUMENT,
          StatusCode.NOT_FOUND,
          StatusCode.ALREADY_EXISTS,
          StatusCode.PERMISSION_DENIED,
          StatusCode.FAILED_PRECONDITION,
          StatusCode.OUT_OF_RANGE,
          StatusCode.UNIMPLEMENTED,
          StatusCode.UNAUTHENTICATED);

  private static final Set<StatusCode> PASSING =
      EnumSet.of(StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED, StatusCode.CANCELLED);

  /** Messages by which gRPC reports a lost connection with a code that does not show it. */
  private static final List<String> BROKEN_CONNECTION =
      List.of(
          "channel closed",
          "io exception",
          "Network closed",
          "Connection closed after GOAWAY",
          "RST_STREAM closed stream",
          "Received Goaway",
          "http2 exception",
          "Encountered end-of-stream mid-frame",
          "error reading from server");

  // Refusals of a Cornerstone server before a call begins. The limit follows.
  private static final String NO_ROOM_FOR_CALL = "etcdserver: too many requests: ";
  private static final String NO_ROOM_FOR_STREAM = "etcdserver: too many streams: ";
  private static final String NO_ROOM_FOR_CONNECTION = "etcdserver: too many connections: ";

  /**
   * Classifies a failed attempt.
   *
   * @param sent whether it was assigned to a live connection; the request may then have reached the
   *     server
   */
  public static Failure of(boolean sent, StatusCode code, String text) {
    EtcdError error =
        text.startsWith(NO_ROOM_FOR_CALL)
            ? EtcdError.REQUEST_TOO_MANY_REQUESTS
            : EtcdError.fromMessage(text).orElse(null);
    // etcd's gRPC proxy keeps only the text of an error.
    StatusCode meant = code == StatusCode.UNKNOWN && error != null ? error.wireCode() : code;
    return new Failure(kind(sent, meant, error, text), meant, error, text);
  }

  private static FailureKind kind(
      boolean sent, StatusCode code, @Nullable EtcdError error, String text) {
    if (!sent || text.startsWith(NO_ROOM_FOR_CONNECTION) || text.startsWith(NO_ROOM_FOR_STREAM)) {
      return FailureKind.NOT_APPLIED;
    }
    if (error != null) {
      return kindOfError(error);
    }
    if (REFUSING.contains(code)) {
      return FailureKind.REFUSED;
    }
    if (SizeErrors.isReceiveLimitOfGo(code, text)) {
      return FailureKind.REFUSED; // For a stream. A unary call goes on to ofRequest.
    }
    return PASSING.contains(code) || isBrokenConnection(text)
        ? FailureKind.UNKNOWN_OUTCOME
        : FailureKind.UNKNOWN_OUTCOME_FINAL;
  }

  private static boolean isBrokenConnection(String text) {
    return !SizeErrors.namesLimit(text) && BROKEN_CONNECTION.stream().anyMatch(text::startsWith);
  }

  private static FailureKind kindOfError(EtcdError error) {
    if (NOT_APPLIED.contains(error)) {
      return FailureKind.NOT_APPLIED;
    }
    if (UNKNOWN.contains(error)) {
      return FailureKind.UNKNOWN_OUTCOME;
    }
    // A server applies the write that exceeds its quota, and still answers with NO_SPACE.
    return error == EtcdError.NO_SPACE ? FailureKind.UNKNOWN_OUTCOME_FINAL : FailureKind.REFUSED;
  }

  /**
   * Decides whether a size limit of gRPC has stopped this request, or the response after the
   * request was applied. A proxy uses the same words for both, so only the size tells them apart.
   */
  public Failure ofRequest(MessageLite request) {
    OptionalLong named = SizeErrors.messageBytes(code, text);
    if (named.isEmpty()) {
      return this;
    }
    boolean isSizeOfRequest = named.getAsLong() == request.getSerializedSize();
    // A proxy with a namespace makes the request longer.
    boolean isBeyondAnyResponse = named.getAsLong() > ResponseSizes.bytesMax(request);
    return isSizeOfRequest || isBeyondAnyResponse
        ? new Failure(FailureKind.REFUSED, code, error, SizeErrors.ofRequest(text))
        : new Failure(FailureKind.UNKNOWN_OUTCOME_FINAL, code, error, text);
  }

  /** This failure, with the text of a later one appended. */
  public Failure followedBy(Failure later) {
    return new Failure(kind, code, error, text + "; then: " + later.text);
  }

  /** Whether the server had no room for the request, which had no effect and may fit later. */
  public boolean isOverload() {
    return error == EtcdError.REQUEST_TOO_MANY_REQUESTS;
  }

  /** Whether a smaller response may be served. A write may have been applied. */
  public boolean isResponseTooLarge() {
    return SizeErrors.isResponseTooLarge(code, error, text);
  }

  /** Whether the request may be sent again at once, to another member. */
  public boolean mayRetry(boolean isWrite) {
    return kind == FailureKind.NOT_APPLIED || (kind == FailureKind.UNKNOWN_OUTCOME && !isWrite);
  }

  /** Whether the endpoint should be avoided for a while. */
  public boolean blamesEndpoint() {
    return (kind == FailureKind.NOT_APPLIED || kind == FailureKind.UNKNOWN_OUTCOME)
        && error != EtcdError.LEADER_CHANGED;
  }

  /**
   * Creates the exception for the user.
   *
   * @param revision the requested revision, for {@link CompactedException}
   * @param where the method and the endpoint
   */
  public EtcdException toException(boolean isWrite, long revision, String where) {
    String message = text + " (" + where + ")";
    if (error == EtcdError.COMPACTED) {
      return new CompactedException(code, revision, message);
    }
    boolean unknown =
        kind == FailureKind.UNKNOWN_OUTCOME || kind == FailureKind.UNKNOWN_OUTCOME_FINAL;
    return isWrite && unknown
        ? new IndeterminateException(code, error, message)
        : new EtcdException(code, error, message);
  }
}
