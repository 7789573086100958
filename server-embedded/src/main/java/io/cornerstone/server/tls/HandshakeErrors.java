package io.cornerstone.server.tls;

import com.google.common.base.CharMatcher;
import com.google.common.base.Throwables;
import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.SecretCertificates;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Describes failed handshakes in one line, alike for the JDK and for OpenSSL, and in the words of
 * etcd's log, which tools search for.
 */
public final class HandshakeErrors {
  static final String NOT_TLS = "tls: first record does not look like a TLS handshake";

  static final String NOT_VERIFIED = "tls: failed to verify certificate: x509: ";

  /** An alert of the other side, as the JDK and OpenSSL report it. */
  private static final Pattern ALERT =
      Pattern.compile("(?:fatal alert: |(?:SSLV3|TLSV1|TLSV13)_ALERT_)(\\w+)");

  /** Alerts whose names differ between the standard and etcd's log. */
  private static final Map<String, String> ALERTS =
      Map.of(
          "unknown ca", "unknown certificate authority",
          "certificate unknown", "bad certificate", // The JDK's alert for any refusal.
          "certificate expired", "expired certificate",
          "certificate revoked", "revoked certificate",
          "protocol version", "protocol version not supported");

  private static final Pattern NO_CERTIFICATE =
      Pattern.compile("(?i)empty client certificate chain|DID_NOT_RETURN_A_CERTIFICATE");

  /** The issuer is unknown, or only has the name of a known one. */
  private static final Pattern UNKNOWN_ISSUER =
      Pattern.compile(
          "unable to find valid certification path|does not chain with|(?i)signature (check|does)");

  /**
   * The other side has closed the connection in order. If it had no keys yet, its alert of 2 bytes
   * is not encrypted, which a JDK without the fix of JDK-8331682 takes for a damaged record.
   */
  private static final Pattern GOODBYE =
      Pattern.compile("(?i)close_notify|user_cancell?ed|AEAD cipher fragment \\(2\\)");

  private HandshakeErrors() {}

  /** Whether either side has refused the other's certificate, or the other side has no TLS. */
  public static boolean isRefusal(Throwable failure) {
    final String reason = find(failure);
    return reason.equals(NOT_TLS)
        || (reason.startsWith("remote error") && reason.contains("certificate"))
        || Throwables.getCausalChain(failure).stream()
            .anyMatch(CertificateException.class::isInstance);
  }

  /** Whether the connection has ended or timed out before either side found a fault. */
  static boolean isAbandoned(Throwable failure) {
    final Throwable root = Throwables.getRootCause(failure);
    final boolean isOfSocket = root instanceof IOException && !(root instanceof SSLException);
    return (isOfSocket || GOODBYE.matcher(String.valueOf(root.getMessage())).find())
        && !isRefusal(failure);
  }

  /** Returns the reason of a failure, without control characters. */
  static String reason(Throwable failure) {
    return CharMatcher.javaIsoControl().replaceFrom(find(failure), ' ');
  }

  private static String find(Throwable failure) {
    Throwable last = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      final String message = String.valueOf(cause.getMessage());
      final Matcher alert = ALERT.matcher(message);
      if (cause instanceof NotSslRecordException) {
        return NOT_TLS;
      } else if (cause instanceof ClosedChannelException) {
        return "the connection was closed";
      } else if (cause instanceof CertificateException) {
        return message;
      } else if (NO_CERTIFICATE.matcher(message).find()) {
        return "tls: client didn't provide a certificate";
      } else if (alert.find()) {
        final String name = alert.group(1).toLowerCase(Locale.ROOT).replace('_', ' ');
        return "remote error: tls: " + ALERTS.getOrDefault(name, name);
      }
      last = cause;
    }
    return last.getMessage() == null ? last.toString() : last.getMessage();
  }

  /**
   * Returns an exception that says what is wrong with a certificate.
   *
   * @param host host that was called; null if the certificate is that of a caller
   */
  static CertificateException explain(
      CertificateException refusal, X509Certificate leaf, @Nullable String host) {
    return new CertificateException(NOT_VERIFIED + flaw(refusal, leaf, host), refusal);
  }

  private static String flaw(
      CertificateException refusal, X509Certificate leaf, @Nullable String host) {
    Throwable last = refusal;
    for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException
          || cause instanceof CertificateNotYetValidException) {
        return "certificate has expired or is not yet valid";
      }
      last = cause;
    }
    final String message = String.valueOf(last.getMessage());
    final HostNames names = HostNames.of(leaf);
    if (UNKNOWN_ISSUER.matcher(message).find()) {
      return names.matches(SecretCertificates.SERVER_NAME)
          ? "the other side has a shared secret that this side does not have"
          : "certificate signed by unknown authority";
    } else if (message.toLowerCase(Locale.ROOT).contains("extended key usage")) {
      return "certificate specifies an incompatible key usage";
    }
    return host == null || names.matches(host)
        ? message
        : "certificate is valid for %s, not %s".formatted(names, host);
  }
}
