package io.cornerstone.server.tls;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Finds out which cipher suites of TLS 1.2 a port with an RSA key accepts. It writes the
 * ClientHello itself, because the JDK refuses to offer static RSA.
 */
public final class SuiteProbe {
  public static final String ECDHE = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
  public static final String PLAIN_RSA = "TLS_RSA_WITH_AES_128_GCM_SHA256";

  private static final int HANDSHAKE_RECORD = 0x16;

  /** The curve P-256, uncompressed points, and signatures of RSA with SHA-256. */
  private static final String EXTENSIONS =
      "000a000400020017" + "000b00020100" + "000d0006000408040401";

  private static final List<Suite> SUITES =
      List.of(
          new Suite(ECDHE, "c02f"),
          new Suite(PLAIN_RSA, "009c"),
          new Suite("TLS_RSA_WITH_AES_256_CBC_SHA", "0035"),
          new Suite("TLS_DHE_RSA_WITH_AES_128_GCM_SHA256", "009e"));

  private record Suite(String name, String code) {}

  private SuiteProbe() {}

  /** Offers each of a few suites alone. */
  public static List<String> accepted(URI url) throws IOException {
    final List<String> accepted = new ArrayList<>();
    for (Suite suite : SUITES) {
      if (accepts(url, suite)) {
        accepted.add(suite.name());
      }
    }
    return accepted;
  }

  /** A server that refuses the suite sends an alert, or closes the connection. */
  private static boolean accepts(URI url, Suite suite) throws IOException {
    try (var socket = new Socket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(clientHello(suite));
      try {
        return socket.getInputStream().read() == HANDSHAKE_RECORD;
      } catch (SocketException e) {
        return false;
      }
    }
  }

  /** See RFC 5246, 7.4.1.2. */
  private static byte[] clientHello(Suite suite) {
    final String version = "0303";
    final String random = "2a".repeat(32);
    final String noSession = sized(1, "");
    final String noCompression = sized(1, "00");
    final String hello =
        version
            + random
            + noSession
            + sized(2, suite.code())
            + noCompression
            + sized(2, EXTENSIONS);
    return HexFormat.of().parseHex("16" + version + sized(2, "01" + sized(3, hello)));
  }

  private static String sized(int lengthBytes, String hex) {
    return HexFormat.of().toHexDigits(hex.length() / 2, 2 * lengthBytes) + hex;
  }
}
