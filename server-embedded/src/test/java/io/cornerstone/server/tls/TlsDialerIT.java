package io.cornerstone.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.tls.Source;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.Waits;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections between members: each side checks the certificate of the other one. */
class TlsDialerIT {
  private static final String MEMBER = "member";

  private final TestAuthority authority = new TestAuthority();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final ThreadScheduler scheduler =
      new ThreadScheduler((name, failure) -> log.add("uncaught " + failure));
  private final TlsThreads threads =
      new TlsThreads(scheduler.serial("handshakes"), scheduler.serial("background"));
  private @Nullable String serverName;

  @AfterEach
  void stop() {
    scheduler.close();
    assertThat(log).noneMatch(line -> line.startsWith("uncaught"));
  }

  private TlsSettings settings(PrivateKeyEntry key, boolean prefersJdk) {
    final TlsSettings.Rules rules =
        new TlsSettings.Rules(
            Source.inMemory(List.of(authority.certificate())),
            true,
            true,
            Set.of(MEMBER),
            Set.of(),
            null,
            true);
    return new TlsSettings(
        Source.inMemory(key),
        Source.inMemory(key),
        rules,
        List.of("TLSv1.3"),
        List.of(),
        prefersJdk);
  }

  /** Calls a server without services, and returns the code of its answer. */
  private Status.Code call(PrivateKeyEntry caller, PrivateKeyEntry called, boolean prefersJdk)
      throws Exception {
    final TlsAcceptor acceptor =
        new TlsAcceptor(settings(called, prefersJdk), "peer", threads, line -> {});
    final TlsDialer dialer = new TlsDialer(settings(caller, prefersJdk), threads, log::add);
    final Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                SharedPort.ofGrpc().encrypted(acceptor))
            .build()
            .start();
    final ManagedChannel channel =
        NettyChannelBuilder.forAddress(
                "127.0.0.1", server.getPort(), dialer.credentials(serverName))
            .build();
    try {
      final KVGrpc.KVBlockingStub stub =
          KVGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS);
      final StatusRuntimeException[] refusal = new StatusRuntimeException[1];
      assertThatThrownBy(() -> stub.range(RangeRequest.getDefaultInstance()))
          .isInstanceOfSatisfying(StatusRuntimeException.class, e -> refusal[0] = e);
      return refusal[0].getStatus().getCode();
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  private void assertRefused(
      PrivateKeyEntry caller, PrivateKeyEntry called, boolean prefersJdk, String reason)
      throws Exception {
    log.clear();
    assertThat(call(caller, called, prefersJdk)).isEqualTo(Status.Code.UNAVAILABLE);
    Waits.until(reason, () -> log.stream().anyMatch(line -> line.contains(reason)));
    assertThat(log)
        .allMatch(line -> line.matches("cannot connect to peer by TLS: peer=127.0.0.1:\\d+ .*"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bothSidesCheckTheCertificate(boolean prefersJdk) throws Exception {
    final PrivateKeyEntry good = authority.issue(MEMBER, "127.0.0.1");
    final PrivateKeyEntry other = authority.issue("other", "127.0.0.1");

    assertThat(call(good, good, prefersJdk)).isEqualTo(Status.Code.UNIMPLEMENTED);
    assertRefused(good, other, prefersJdk, "error=client certificate authentication failed");
    assertRefused(other, good, prefersJdk, "error=remote error: tls: ");
    assertRefused(
        good,
        authority.issue(MEMBER, "10.0.0.1"),
        prefersJdk,
        "x509: certificate is valid for 10.0.0.1, not 127.0.0.1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aServerNameReplacesTheHost(boolean prefersJdk) throws Exception {
    serverName = "example.com";
    final PrivateKeyEntry ofHost = authority.issue(MEMBER, "127.0.0.1");
    assertThat(call(ofHost, authority.issue(MEMBER, "example.com"), prefersJdk))
        .isEqualTo(Status.Code.UNIMPLEMENTED);
    assertRefused(ofHost, ofHost, prefersJdk, "is valid for 127.0.0.1, not example.com");
  }

  /** As when a member stops during a deployment. */
  @ParameterizedTest
  @CsvSource({
    "true, ''", "true, reset", "true, 15030300020100", "true, 1503030002015a15030300020100",
    "false, ''", "false, reset", "false, 15030300020100", "false, 1503030002015a15030300020100"
  })
  void aConnectionThatEndsInTheHandshakeIsNoWarning(boolean prefersJdk, String end)
      throws Exception {
    final TlsSettings settings = settings(authority.issue(MEMBER, "127.0.0.1"), prefersJdk);
    final TlsDialer dialer = new TlsDialer(settings, threads, log::add);
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port.setSoTimeout(30_000);
      final ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", port.getLocalPort(), dialer.credentials(null))
              .build();
      try {
        final Future<?> call =
            KVGrpc.newFutureStub(channel).range(RangeRequest.getDefaultInstance());
        try (Socket called = port.accept()) {
          called.setSoTimeout(30_000);
          assertThat(called.getInputStream().read()).isNotNegative();
          if (end.equals("reset")) {
            called.setSoLinger(true, 0);
          } else {
            called.getOutputStream().write(HexFormat.of().parseHex(end));
            called.shutdownOutput();
            called.getInputStream().transferTo(OutputStream.nullOutputStream());
          }
        }
        assertThatThrownBy(() -> call.get(30, TimeUnit.SECONDS))
            .hasCauseInstanceOf(StatusRuntimeException.class);
      } finally {
        channel.shutdownNow().awaitTermination(30, TimeUnit.SECONDS);
      }
    }

    CompletableFuture.runAsync(() -> {}, threads.background()).get(30, TimeUnit.SECONDS);
    assertThat(log).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"secp521r1", "Ed25519"})
  void bothSidesMayHaveAKeyThatOpenSslLacks(String keyType) throws Exception {
    final PrivateKeyEntry usual = authority.issue(MEMBER, "127.0.0.1");
    final PrivateKeyEntry rare = authority.issueWithKey(keyType, MEMBER, "127.0.0.1");

    assertThat(call(usual, rare, false)).isEqualTo(Status.Code.UNIMPLEMENTED);
    assertThat(call(rare, usual, false)).isEqualTo(Status.Code.UNIMPLEMENTED);
  }
}
