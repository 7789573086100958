package io.cornerstone.internal.tls;

import java.util.List;

/** Chooses the cipher suites that a port accepts unless the user names others. */
public final class CipherSuites {
  private CipherSuites() {}

  /**
   * Drops the suites of TLS 1.2 whose key exchange is not ECDHE, as etcd does. Those of TLS 1.3,
   * whose names have no key exchange, all have forward secrecy.
   */
  public static String[] withForwardSecrecy(List<String> suites) {
    return suites.stream()
        .filter(suite -> suite.contains("_ECDHE_") || !suite.contains("_WITH_"))
        .toArray(String[]::new);
  }
}
