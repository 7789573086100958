package io.cornerstone.server;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/**
 * A process with a cluster of three members that uses simple tokens and a single member that uses
 * signed ones and TLS. Writes every log at every level, prints the client URLs, and ends with its
 * input.
 */
final class LoggingMembers {
  /** Precedes the client URLs in the output. */
  static final String URLS = "client urls: ";

  private LoggingMembers() {}

  /**
   * @param arguments a directory for the data, and a private key
   */
  public static void main(String[] arguments) throws IOException {
    final Logger root = LogManager.getLogManager().getLogger("");
    root.setLevel(Level.ALL);
    for (Handler handler : root.getHandlers()) {
      handler.setLevel(Level.ALL);
    }
    final Path directory = Path.of(arguments[0]);
    final JwtConfig jwt = JwtConfig.of("ES256").withPrivateKey(Path.of(arguments[1]));
    try (Cluster simple =
            Cluster.start(
                directory.resolve("simple"),
                3,
                config -> config.withAccess(AccessConfig.DEFAULT.withBcryptCost(4)));
        EmbeddedServer signed =
            EmbeddedServer.start(
                ServerConfig.singleMember(directory.resolve("signed"))
                    .withListeners(
                        ListenerConfig.DEFAULT.withClientUrls(
                            List.of(
                                URI.create("https://127.0.0.1:0"),
                                URI.create("http://127.0.0.1:0"))))
                    .withClientTls(TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1)))
                    .withAccess(AccessConfig.DEFAULT.withJwt(jwt).withBcryptCost(4)))) {
      signed.ready().join();
      System.out.println(
          URLS
              + simple.member(0).clientUrls().get(0)
              + " "
              + simple.member(1).clientUrls().get(0)
              + " "
              + signed.clientUrls().get(0)
              + " "
              + signed.clientUrls().get(1));
      final int end = System.in.read();
      assert end < 0;
    }
  }
}
