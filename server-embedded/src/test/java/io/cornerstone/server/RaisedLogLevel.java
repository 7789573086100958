package io.cornerstone.server;

import com.google.protobuf.ByteString;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.protocol.library.FrameLog;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A process that raises the level of Netty's log to debug while connections are open: those of
 * clients, with and without TLS, and those between members. It then uses them, and new ones.
 */
final class RaisedLogLevel {
  /** The system property that chooses the mode of {@link FrameLog}, instead of the Java version. */
  static final String WAITS_FOR_DEBUG = "waitsForDebug";

  static final String RAISING = "raising the level";
  static final String SECRET = "top-secret";
  static final String OF_APPLICATION = "of-the-application";

  private static final Logger NETTY = Logger.getLogger("io.grpc.netty.shaded");

  private RaisedLogLevel() {}

  /**
   * @param arguments a directory for the data
   */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    if (System.getProperty(WAITS_FOR_DEBUG) != null) {
      final Field mode = FrameLog.class.getDeclaredField("waitsForDebug");
      mode.setAccessible(true);
      mode.set(null, Boolean.getBoolean(WAITS_FOR_DEBUG));
    }
    // The levels of the tests' provider of SLF4J cannot change.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    Logger.getLogger("").getHandlers()[0].setLevel(Level.ALL);

    try (Cluster cluster = Cluster.start(Path.of(arguments[0]), 2, RaisedLogLevel::withTlsPort)) {
      final EmbeddedServer member = cluster.member(0);
      try (Client plain = connect(member, "http");
          Client encrypted = connect(member, "https");
          Client watching = connect(cluster.member(1), "http")) {
        final long revision = plain.kv().put("a", "b").join().header().revision();
        encrypted.kv().get("a").join();
        final CompletableFuture<Object> first = new CompletableFuture<>();
        final CompletableFuture<Object> later = new CompletableFuture<>();
        watching.watch().key("a").from(revision).listen(first::complete);
        watching.watch().key("b").from(revision).listen(later::complete);
        first.join();

        System.err.println(RAISING);
        NETTY.setLevel(Level.FINE);
        useSecrets(plain, "plain");
        useSecrets(encrypted, "encrypted");
        later.join();
      }
      try (Client opened = connect(member, "http")) {
        useSecrets(opened, "opened");
      }
      readOnOwnChannel(url(member, "http"));
    }
  }

  private static ServerConfig withTlsPort(ServerConfig config) {
    final List<URI> urls =
        List.of(URI.create("http://127.0.0.1:0"), URI.create("https://127.0.0.1:0"));
    return config
        .withListeners(config.listeners().withClientUrls(urls))
        .withClientTls(TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1)))
        .withAccess(AccessConfig.DEFAULT.withBcryptCost(4));
  }

  private static Client connect(EmbeddedServer member, String scheme) {
    final ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(url(member, scheme).toString()))
            .withCallTimeout(Duration.ofSeconds(60));
    final Path certificate = member.dataDir().resolve("fixtures/client/cert.pem");
    return Client.connect(
        scheme.equals("http")
            ? config
            : config.withTls(TlsFiles.DEFAULT.withTrustedCa(certificate)));
  }

  private static URI url(EmbeddedServer member, String scheme) {
    return member.clientUrls().stream()
        .filter(url -> url.getScheme().equals(scheme))
        .findAny()
        .orElseThrow();
  }

  private static void useSecrets(Client client, String user) {
    client.kv().put("b", SECRET).join();
    client.kv().get("b").join();
    client.auth().userAdd(user, SECRET).join();
  }

  private static void readOnOwnChannel(URI url) {
    final ManagedChannel channel =
        Grpc.newChannelBuilder(url.getAuthority(), InsecureChannelCredentials.create()).build();
    try {
      KVGrpc.newBlockingStub(channel)
          .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(OF_APPLICATION)).build());
    } finally {
      channel.shutdownNow();
    }
  }
}
