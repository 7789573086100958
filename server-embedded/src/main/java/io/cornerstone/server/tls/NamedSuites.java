package io.cornerstone.server.tls;

import io.cornerstone.server.env.ServerLog;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.security.GeneralSecurityException;
import java.util.List;

/** Compares the cipher suites that the user has named with those that a context offers. */
final class NamedSuites {
  private static final ServerLog log = ServerLog.of(NamedSuites.class);
  private static final String REMEDY =
      "name ECDHE suites, or allow a disabled suite in the security property"
          + " jdk.tls.disabledAlgorithms";

  private NamedSuites() {}

  /**
   * Warns of the suites that the implementation has left out.
   *
   * @param use the connections of the context, for the messages
   * @throws GeneralSecurityException if it has left out all
   */
  static void check(TlsSettings settings, SslContext context, String use)
      throws GeneralSecurityException {
    final List<String> named = settings.cipherSuites();
    final List<String> lacking =
        named.stream().filter(suite -> !context.cipherSuites().contains(suite)).toList();
    if (lacking.isEmpty() || !settings.protocols().contains("TLSv1.2")) {
      return;
    }
    if (lacking.size() == named.size()) {
      throw new GeneralSecurityException(
          "all cipher suites are disabled or unknown for %s: %s; %s"
              .formatted(use, lacking, REMEDY));
    }
    log.warn(
        "ignoring cipher suites that are disabled or unknown for {}; {}: ignored={}",
        use,
        REMEDY,
        lacking);
  }
}
