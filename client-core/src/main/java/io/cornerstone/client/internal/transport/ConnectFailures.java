package io.cornerstone.client.internal.transport;

import com.google.common.base.Throwables;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.internal.net.HostChannels;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.grpc.Status;
import java.io.FileNotFoundException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * Explains why a connection could not be opened. gRPC describes the layer that failed, such as
 * "http2 exception"; the causes of its status show which mistake is likely.
 */
final class ConnectFailures {
  static final String TIMEOUT = ConnectDeadline.MISSED;
  static final String PEER_PORT_HINT = "check that this is the client port and not the peer port";

  private static final String USE_HTTP = "if it is a port without TLS, use http://";
  private static final String USE_HTTPS = "if it is a port with TLS, use https://";

  /** The start of an HTTP/1 response and of a TLS alert, as Netty prints them. */
  private static final String HTTP_1_BYTES = "bytes: 485454502f";

  private static final String TLS_ALERT_BYTES = "bytes: 1503";

  private ConnectFailures() {}

  /**
   * The explanation for the status of a request that was not sent; empty if there is none.
   *
   * @param hasWorked whether the endpoint has worked before. A closed connection is then no sign of
   *     a wrong scheme: a balancer without a member closes it too.
   */
  static Optional<String> explain(Address address, boolean hasWorked, Status status) {
    String description = String.valueOf(status.getDescription());
    Throwable cause = status.getCause();
    List<Throwable> causes = cause == null ? List.of() : Throwables.getCausalChain(cause);
    String all =
        causes.stream().map(Throwable::toString).collect(Collectors.joining(" ", description, ""));
    boolean isTls = address instanceof Address.Tcp tcp && tcp.isTls();
    if (address instanceof Address.Tcp tcp && HostChannels.isUnresolved(status)) {
      return Optional.of("unknown host: the name " + tcp.host() + " cannot be resolved");
    }
    if (description.startsWith(TIMEOUT)) {
      String handshake = isTls ? "TLS" : "HTTP/2";
      return Optional.of(TIMEOUT + ": the host or its " + handshake + " handshake does not answer");
    }
    if (all.contains("Connection refused")) {
      return Optional.of("Connection refused: no server listens at this address");
    }
    if (has(causes, FileNotFoundException.class) && address instanceof Address.UnixSocket) {
      return Optional.of("the socket file does not exist");
    }
    if (all.contains(HTTP_1_BYTES)) {
      return Optional.of("the server answers with HTTP/1 instead of gRPC; " + PEER_PORT_HINT);
    }
    return isTls ? overTls(all, causes, hasWorked) : withoutTls(address, all, hasWorked);
  }

  /** Whether a connection has ended as it does when the server refuses the client's certificate. */
  static boolean mayBeRefusedCertificate(Status status) {
    Throwable cause = status.getCause();
    List<Throwable> causes = cause == null ? List.of() : Throwables.getCausalChain(cause);
    return !has(causes, CertificateException.class)
        && (has(causes, SSLException.class) || isClosed(status.getDescription() + " " + causes));
  }

  private static Optional<String> overTls(String all, List<Throwable> causes, boolean hasWorked) {
    if (all.contains("not an SSL/TLS record") || all.contains("WRONG_VERSION_NUMBER")) {
      return Optional.of("the server does not answer with TLS; " + USE_HTTP);
    }
    if (has(causes, CertificateException.class)) {
      return Optional.of(certificate(all, causes));
    }
    String lower = all.toLowerCase(Locale.ROOT);
    if (lower.matches("(?s).*alert.{1,2}(certificate_|bad_certificate|unknown_ca).*")) {
      return Optional.of(
          "the server requires a client certificate that it trusts; check cert-file and key-file, and "
              + PEER_PORT_HINT
              + ": "
              + last(causes));
    }
    if (all.contains("ALPN") || lower.contains("no_application_protocol")) {
      return Optional.of("the server offers only HTTP/1 over TLS, not gRPC; " + PEER_PORT_HINT);
    }
    if (isClosed(all)) {
      String closed = "the server closed the connection during the TLS handshake";
      if (all.contains("TlsHandler")) {
        return Optional.of(hasWorked ? closed : closed + "; " + USE_HTTP);
      }
      // With TLS 1.3, a server rejects a client certificate after the client's handshake has ended.
      return Optional.of(closed + "; it may require a client certificate");
    }
    return has(causes, SSLException.class)
        ? Optional.of("the TLS handshake failed: " + last(causes))
        : Optional.empty();
  }

  private static String certificate(String all, List<Throwable> causes) {
    if (all.contains("No subject alternative") || all.contains("No name matching")) {
      return "the certificate of the server is not valid for this host: "
          + last(causes)
          + "; behind a balancer or a tunnel, set server-name to a name in the certificate";
    }
    if (all.contains("CertificateExpired") || all.contains("CertificateNotYetValid")) {
      return "the certificate of the server has expired or is not valid yet: " + last(causes);
    }
    return "the certificate of the server is not trusted; check trusted-ca-file: " + last(causes);
  }

  private static Optional<String> withoutTls(Address address, String all, boolean hasWorked) {
    if (all.contains(TLS_ALERT_BYTES)) {
      return Optional.of("the server answers with TLS; use https://");
    }
    if (all.contains("First received frame was not SETTINGS")) {
      return Optional.of("the server does not answer with gRPC; check the port");
    }
    String closed = "the server closed the connection without an answer";
    return address instanceof Address.Tcp && isClosed(all)
        ? Optional.of(hasWorked ? closed : closed + "; " + USE_HTTPS)
        : Optional.empty();
  }

  private static boolean isClosed(String all) {
    return all.contains("Network closed")
        || all.contains("Connection closed")
        || all.contains("Connection reset")
        || all.contains("Broken pipe")
        || all.contains("ClosedChannelException");
  }

  private static boolean has(List<Throwable> causes, Class<? extends Throwable> type) {
    return causes.stream().anyMatch(type::isInstance);
  }

  private static String last(List<Throwable> causes) {
    if (causes.isEmpty()) {
      return "no details";
    }
    Throwable root = causes.getLast();
    return root.getMessage() == null ? root.toString() : root.getMessage();
  }
}
