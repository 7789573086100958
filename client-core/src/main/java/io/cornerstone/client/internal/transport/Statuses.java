package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.internal.net.ProxiedHosts;
import io.cornerstone.protocol.StatusCode;
import io.grpc.Status;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Converts gRPC statuses to failures. */
final class Statuses {
  private static final String NO_ETCD_SERVICE = "unknown service etcdserverpb.";

  /** gRPC appends Netty's handlers to the description of a failed handshake. */
  private static final String PIPELINE = "\nChannel Pipeline:";

  private Statuses() {}

  /**
   * Classifies the status of a request to this address.
   *
   * @param sent see {@link SentMark}
   */
  static Failure failure(Address address, boolean sent, Status status) {
    return classify(address, false, sent, status);
  }

  private static Failure classify(Address address, boolean hasWorked, boolean sent, Status status) {
    String text = text(status);
    if (!sent) {
      String proxy =
          address instanceof Address.Tcp tcp ? ProxiedHosts.hint(tcp.host(), tcp.port()) : "";
      return Failure.of(
          false,
          code(status),
          ConnectFailures.explain(address, hasWorked, status).orElse(text) + proxy);
    }
    if (lacksService(status)) {
      // The request was not applied, and another endpoint may be right.
      String why = "the port does not serve etcd's client API (" + text + "); ";
      return Failure.of(false, code(status), why + ConnectFailures.PEER_PORT_HINT);
    }
    return Failure.of(true, code(status), text);
  }

  /** An instance whose member does not run is in an outage, and is no wrong address. */
  static Failure failure(Endpoint endpoint, boolean sent, Status status) {
    Optional<Instant> expiredAt = endpoint.ownCertificate().expiredAt();
    if (!sent && expiredAt.isPresent() && ConnectFailures.mayBeRefusedCertificate(status)) {
      String why = "the client's own certificate expired at " + expiredAt.get();
      return Failure.of(
          false, code(status), why + "; renew it, and in Spring set reload-on-update");
    }
    return endpoint.isInstance() && lacksService(status)
        ? Failure.of(false, StatusCode.UNAVAILABLE, "the member of this instance does not serve")
        : classify(endpoint.address(), endpoint.hasWorked(), sent, status);
  }

  private static boolean lacksService(Status status) {
    return status.getCode() == Status.Code.UNIMPLEMENTED
        && text(status).startsWith(NO_ETCD_SERVICE);
  }

  /** Classifies the end of a stream that the client still needs, so that OK is a loss too. */
  static Failure streamLoss(Endpoint endpoint, boolean sent, Status status) {
    Status reason =
        status.isOk() ? Status.UNAVAILABLE.withDescription("the server ended the stream") : status;
    return failure(endpoint, sent, reason);
  }

  /**
   * The code for the user. It is gRPC's, with two exceptions that become UNAVAILABLE:
   *
   * <ul>
   *   <li>CANCELLED, which the API uses for a closed client. Here it means that a server or proxy
   *       has cancelled the call.
   *   <li>UNKNOWN with a socket exception as its cause, which means that the connection was lost
   *       while a message was written.
   * </ul>
   */
  private static StatusCode code(Status status) {
    boolean isLost =
        status.getCode() == Status.Code.CANCELLED
            || (status.getCode() == Status.Code.UNKNOWN
                && status.getCause() instanceof IOException);
    return isLost ? StatusCode.UNAVAILABLE : StatusCode.fromNumber(status.getCode().value());
  }

  /**
   * The description, which is unchanged if it comes from a server, because it identifies the error.
   * If there is none, the text of the cause.
   */
  private static String text(Status status) {
    String description = status.getDescription();
    Throwable cause = status.getCause();
    if (description == null) {
      return cause == null ? status.getCode().toString() : text(cause);
    }
    int pipeline = description.indexOf(PIPELINE);
    description = pipeline < 0 ? description : description.substring(0, pipeline);
    boolean vague = description.matches("(io|ssl|http2) exception");
    return vague && cause != null ? description + ": " + text(cause) : description;
  }

  /**
   * The message of an exception, or its type if it has no message, as for a missing Unix socket.
   */
  private static String text(Throwable cause) {
    String message = cause.getMessage();
    return message == null ? cause.toString() : message;
  }
}
