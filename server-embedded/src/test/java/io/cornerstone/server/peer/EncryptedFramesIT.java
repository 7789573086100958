package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.internal.tls.Source;
import io.cornerstone.server.Waits;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.tls.TlsAcceptor;
import io.cornerstone.server.tls.TlsDialer;
import io.cornerstone.server.tls.TlsSettings;
import io.cornerstone.server.tls.TlsThreads;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedFramesIT {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void framesOfAnySizePassThroughTls(boolean prefersJdk) throws Exception {
    final TlsSettings settings = settings(prefersJdk);
    try (ThreadScheduler scheduler = new ThreadScheduler((name, failure) -> {})) {
      final TlsThreads threads =
          new TlsThreads(scheduler.serial("handshakes"), scheduler.serial("background"));
      try (Side one = side(1, settings, threads);
          Side two = side(2, settings, threads)) {
        one.talkTo(two, 7, 7);
        two.talkTo(one, 7, 7);
        Waits.until("connected", () -> one.network().isConnected(2));
        final List<Message> sent = new ArrayList<>();
        for (int bytes : List.of(1, 16_384, 300_000, 2)) {
          final byte[] command = new byte[bytes];
          new Random(bytes).nextBytes(command);
          final Message message = new Message.ForwardedConfig(ByteString.copyFrom(command));
          sent.add(message);
          one.network().send(2, List.of(message));
        }
        Waits.until("all there", () -> two.received.size() == sent.size());
        assertThat(two.received).containsExactlyElementsOf(sent);
        assertThat(two.hasReceivedByGrpc).isFalse();
      }
    }
  }

  private static Side side(long memberId, TlsSettings settings, TlsThreads threads)
      throws Exception {
    return new Side(
        memberId,
        0,
        SharedPort.ofGrpc().encrypted(new TlsAcceptor(settings, "peer", threads)),
        new TlsDialer(settings, threads).credentials(null));
  }

  private static TlsSettings settings(boolean prefersJdk) {
    final TestAuthority authority = new TestAuthority();
    final Source<PrivateKeyEntry> key = Source.inMemory(authority.issue("member", "127.0.0.1"));
    final TlsSettings.Rules rules =
        new TlsSettings.Rules(
            Source.inMemory(List.of(authority.certificate())),
            true,
            true,
            Set.of("member"),
            Set.of(),
            null,
            true);
    return new TlsSettings(key, key, rules, List.of("TLSv1.3"), List.of(), prefersJdk);
  }
}
