package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.Waits;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.snapshot.SnapshotSource;
import io.cornerstone.server.version.Program;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members connected through real sockets, with {@link PeerFrames} and without. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
class GrpcPeerNetworkIT {
  private static final Message BEAT = new Message.Heartbeat(1, 2, 3);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Queue<AutoCloseable> opened = new ConcurrentLinkedQueue<>();

  @Parameter boolean offersFrames;

  private Side side(long memberId, int port) throws IOException {
    final Side side = new Side(memberId, port, offersFrames);
    opened.add(side);
    return side;
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : opened) {
      one.close();
    }
  }

  @Test
  void messagesArriveInOrder() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2) && two.network().isConnected(1));
    for (int i = 0; i < 1000; i++) {
      one.network().send(2, List.of(new Message.Heartbeat(1, i, 0)));
    }
    two.network().send(1, List.of(BEAT, BEAT));
    Waits.until("all there", () -> two.received.size() == 1000 && one.received.size() == 2);
    int next = 0;
    for (Message message : two.received) {
      assertThat(((Message.Heartbeat) message).commitIndex()).isEqualTo(next++);
    }
    assertThat(two.hasReceivedByGrpc).isEqualTo(!offersFrames);
  }

  @Test
  void aMessageFromTheEventLoopDoesNotOvertakeOneFromAnotherThread() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final Message second = new Message.Heartbeat(4, 5, 6);
    final CompletableFuture<Void> isBusy = new CompletableFuture<>();
    final CompletableFuture<Void> isFirstSent = new CompletableFuture<>();
    one.peerLoop.onEachThread(() ->
        () -> {
          isBusy.complete(null);
          isFirstSent.join();
          one.network().send(2, List.of(second));
        });
    isBusy.join();
    one.network().send(2, List.of(BEAT));
    isFirstSent.complete(null);
    Waits.until("both there", () -> two.received.size() == 2);
    assertThat(two.received).containsExactly(BEAT, second);
  }

  @Test
  void messagesForAPeerThatDoesNotReadAreDroppedUntilItReadsAgain() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.queuedBytesMax = 1 << 20;
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final CompletableFuture<Void> resume = new CompletableFuture<>();
    two.peerLoop.onEachThread(() -> resume::join);
    final Message large =
        new Message.ForwardedProposals(List.of(ByteString.copyFrom(new byte[300_000])));
    int sent = 0;
    try {
      for (; one.unreachable.get() == 0; sent++) {
        assertThat(sent).as("messages that wait").isLessThan(200);
        one.network().send(2, List.of(large));
      }
    } finally {
      resume.complete(null);
    }
    final int kept = sent - 1;
    Waits.until("the others arrive", () -> two.received.size() == kept);
    assertThat(two.received).containsOnly(large);
  }

  /** The sender decides by the type of the failure whether its own store is damaged. */
  @Test
  void aSnapshotThatCannotBeReadFailsWithThatCause() throws Exception {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final IOException damage = new IOException("damaged");
    final SnapshotSource unreadable =
        new BytesSource(new byte[0]) {
          @Override
          public void writeTo(OutputStream target) throws IOException {
            throw damage;
          }
        };

    final CompletableFuture<Void> sent = one.network().sendSnapshot(2, 3, unreadable);

    assertThat(sent.handle((done, failure) -> failure).get(1, TimeUnit.MINUTES)).isSameAs(damage);
  }

  /** The leader sends the next snapshot as soon as it learns of the failure. */
  @Test
  void aSnapshotThatAProxyRefusesFailsAfterAPause() throws Exception {
    final Status refusal = Status.UNKNOWN.withDescription("HTTP status code 413");
    final Server proxy =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new PeerGrpc.PeerImplBase() {})
            .intercept(
                new ServerInterceptor() {
                  @Override
                  public <Q, R> ServerCall.Listener<Q> interceptCall(
                      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                    call.close(refusal, new Metadata());
                    return new ServerCall.Listener<>() {};
                  }
                })
            .build()
            .start();
    opened.add(proxy::shutdownNow);
    final Side one = side(1, 0);
    one.talkTo(7, 7, Map.of(2L, List.of(URI.create("http://127.0.0.1:" + proxy.getPort()))));
    final long before = System.nanoTime();

    final CompletableFuture<Void> sent =
        one.network().sendSnapshot(2, 3, new BytesSource(new byte[1]));

    assertThat(sent.handle((done, failure) -> failure).get(1, TimeUnit.MINUTES))
        .hasMessageContaining("client_max_body_size");
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofSeconds(4));
  }

  @Test
  void reconnectsToARestartedPeer() throws Exception {
    final Side one = side(1, 0);
    final Side two = side(2, FreePorts.one());
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final int port = two.url().getPort();
    two.close();
    Waits.until("lost", () -> !one.network().isConnected(2));
    one.network().send(2, List.of(BEAT));
    Waits.until("told", () -> one.unreachable.get() > 0);
    final Side again = side(2, port);
    again.talkTo(one, 7, 7);
    Waits.until("connected again", () -> one.network().isConnected(2));
    one.network().send(2, List.of(BEAT));
    Waits.until("arrived", () -> again.received.size() == 1);
  }

  /** A duplicated forwarded proposal would be applied twice. Raft tolerates other duplicates. */
  @Test
  void neverSendsAMessageTwice() throws Exception {
    final Side one = side(1, 0);
    Side two = side(2, FreePorts.one());
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    final int port = two.url().getPort();
    final List<Message> arrived = new ArrayList<>();
    int sent = 0;
    for (int life = 0; life < 3; life++) {
      final Side receiver = two;
      Waits.until("connected", () -> one.network().isConnected(2));
      for (int i = 0; i < 2000; i++) {
        final ByteString command = ByteString.copyFromUtf8("command " + sent++);
        one.network().send(2, List.of(new Message.ForwardedProposals(List.of(command))));
      }
      Waits.until("some arrive", () -> !receiver.received.isEmpty());
      receiver.close(); // While messages are in flight or queued.
      Waits.until("lost", () -> !one.network().isConnected(2));
      arrived.addAll(receiver.received);
      two = side(2, port);
      two.talkTo(one, 7, 7);
    }
    final Side last = two;
    Waits.until("connected", () -> one.network().isConnected(2));
    one.network().send(2, List.of(BEAT));
    Waits.until("what came before the beat is there", () -> last.received.contains(BEAT));
    arrived.addAll(last.received);
    assertThat(arrived).doesNotHaveDuplicates().contains(BEAT).hasSizeGreaterThan(3);
  }

  @Test
  void refusesMembersOfAnotherCluster() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    final Side right = side(2, 0);
    two.talkTo(one, 8, 8);
    one.talkTo(two, 7, 7);
    right.talkTo(one, 7, 7);
    Waits.until("the right one connects", () -> right.network().isConnected(1));
    assertThat(one.network().isConnected(2)).isFalse();
    assertThat(two.network().isConnected(1)).isFalse();
    assertThat(two.received).isEmpty();
  }

  @Test
  void dropsAnotherRestoreOnceItHasDataOfItsOwn() throws IOException {
    final Side restored = side(1, 0);
    final Side empty = side(2, 0);
    restored.restoreMark = Optional.of("restored");
    restored.talkTo(empty, 7, 7);
    empty.talkTo(restored, 7, 7);
    Waits.until(
        "connected", () -> restored.network().isConnected(2) && empty.network().isConnected(1));
    restored.network().send(2, List.of(BEAT));
    Waits.until("received", () -> empty.received.size() == 1);

    empty.restoreMark = Optional.of("not restored");
    empty.network().update(List.of(), new TreeMap<>(Map.of(1L, List.of(restored.url()))), Set.of());

    Waits.until(
        "apart", () -> !restored.network().isConnected(2) && !empty.network().isConnected(1));
  }

  @Test
  void connectsToAnUnknownMemberThatAnnouncesItself() throws IOException {
    final Side known = side(1, 0);
    final Side stranger = side(3, 0);
    known.talkTo(7, 7, Map.of());
    stranger.talkTo(7, 7, Map.of(1L, List.of(known.url())));
    Waits.until("both ways", () -> known.network().isConnected(3));
    known.network().send(3, List.of(BEAT));
    Waits.until("answered", () -> stranger.received.size() == 1);
  }

  @Test
  void removedMemberIsNotifiedAndDisconnected() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2) && two.network().isConnected(1));
    one.network().update(List.of(), new TreeMap<>(), Set.of(2L));
    Waits.until("told", () -> two.removed.get() > 0);
    assertThat(one.network().isConnected(2)).isFalse();
    Waits.until("told each time that it calls", () -> two.removed.get() > 2);
    assertThat(one.removed.get()).isZero();
  }

  /**
   * The removed member must learn that its removal is committed, to answer the client that
   * requested it.
   */
  @Test
  void deliversMessagesQueuedBeforeARemoval() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final ByteString large = ByteString.copyFrom(new byte[1 << 20]);
    for (int i = 0; i < 16; i++) { // More than the stream's buffer holds.
      one.network().send(2, List.of(new Message.ForwardedProposals(List.of(large))));
    }
    one.network().send(2, List.of(BEAT));
    one.network().update(List.of(), new TreeMap<>(), Set.of(2L));
    Waits.until("all there", () -> two.received.size() == 17);
    assertThat(two.received).contains(BEAT);
  }

  /** A member may open its stream while it handles the stream of its peer. */
  @Test
  void aStreamOutlivesTheCallInWhichItWasOpened() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    two.talkTo(one, 7, 7);
    try (Context.CancellableContext call = Context.ROOT.withCancellation()) {
      call.run(() -> one.talkTo(two, 7, 7));
      Waits.until("connected", () -> one.network().isConnected(2));
    }
    one.network().send(2, List.of(BEAT));
    Waits.until("arrived", () -> two.received.contains(BEAT));
  }

  @Test
  void usesTheNewUrlOfAPeer() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    two.talkTo(one, 7, 7);
    one.talkTo(7, 7, Map.of(2L, List.of(URI.create("http://127.0.0.1:1"))));
    Waits.until("one way", () -> two.network().isConnected(1));
    one.network().update(List.of(), new TreeMap<>(Map.of(2L, List.of(two.url()))), Set.of());
    Waits.until("both ways", () -> one.network().isConnected(2));
  }

  @Test
  void promotionReturnsTheResultOrTheRefusal() throws Exception {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    assertThat(
            Waits.get(one.network().promote(2, 77, Identity.NONE, TIMEOUT), TIMEOUT)
                .getMembers(0)
                .getID())
        .isEqualTo(77);
    two.refuses = true;
    assertThatThrownBy(
            () -> one.network().promote(2, 77, Identity.NONE, TIMEOUT).get(10, TimeUnit.SECONDS))
        .hasRootCauseInstanceOf(RefusedException.class)
        .hasStackTraceContaining(EtcdError.LEARNER_NOT_READY.message());
  }

  @Test
  void describesTheClusterToANewMember() throws Exception {
    final Side one = side(1, 0);
    one.talkTo(7, 7, Map.of());
    final ClusterIntroduction told =
        Introductions.ask(one.loops, List.of(one.url()), Program.CURRENT, TIMEOUT).answers().get(0);
    assertThat(told.clusterId()).isEqualTo(7);
    assertThat(told.members()).extracting(Member::getID).containsExactly(1L);
    assertThat(told.founders()).isEmpty();
  }

  @Test
  void transfersASnapshot() throws Exception {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final byte[] content = new byte[5 << 20];
    new Random(TestSeeds.vary(3)).nextBytes(content);
    final BytesSource source = new BytesSource(content);
    Waits.get(one.network().sendSnapshot(2, 4, source), TIMEOUT);
    assertThat(two.snapshot.toByteArray()).isEqualTo(content);
    Waits.until("the source is closed", () -> source.isClosed);
  }

  @Test
  void transferFailsIfTheReceiverRejectsTheSnapshot() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    two.refuses = true;
    Waits.until("connected", () -> one.network().isConnected(2));
    final CompletableFuture<Void> sent =
        one.network().sendSnapshot(2, 4, new BytesSource(new byte[1 << 20]));
    assertThatThrownBy(() -> sent.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
        .isInstanceOf(ExecutionException.class);
  }

  @Test
  void cancellingATransferEndsIt() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    two.written = new CompletableFuture<>();
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final BytesSource source = new BytesSource(new byte[8 << 20]);
    final CompletableFuture<Void> sent = one.network().sendSnapshot(2, 4, source);
    Waits.until("the first chunk", () -> two.snapshot.size() > 0);

    sent.cancel(false);

    Waits.until("the source is closed", () -> source.isClosed);
    two.written.complete(null);
    Waits.until("the receiver has given up", () -> two.isAborted);
  }

  @Test
  void transferFailsIfTheReceiverNeverConfirms() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.isHasty = true;
    two.stored = new CompletableFuture<>();
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    Waits.until("connected", () -> one.network().isConnected(2));
    final CompletableFuture<Void> sent =
        one.network().sendSnapshot(2, 4, new BytesSource(new byte[1 << 20]));
    assertThatThrownBy(() -> sent.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
        .isInstanceOf(ExecutionException.class);
  }

  @Test
  void forwardsLeaseHashAndPaceCalls() throws IOException {
    final Side one = side(1, 0);
    final Side two = side(2, 0);
    one.talkTo(two, 7, 7);
    two.talkTo(one, 7, 7);
    assertThat(Waits.get(one.network().renewLease(2, 5, TIMEOUT), TIMEOUT)).isEqualTo(50);
    assertThat(Waits.get(one.network().hash(2, 5, TIMEOUT), TIMEOUT))
        .isEqualTo(new PeerHash(-7, 3, 5, 6));
    assertThat(Waits.get(one.network().pace(2, TIMEOUT), TIMEOUT)).isEqualTo(Duration.ofMillis(7));
    final LeaseTimeToLiveResponse answer =
        Waits.get(one.network().timeToLive(2, 6, true, TIMEOUT), TIMEOUT);
    assertThat(answer.getID()).isEqualTo(6);
    assertThat(answer.getKeysList()).containsExactly(ByteString.copyFromUtf8("k"));
    two.refuses = true;
    assertThatThrownBy(() -> Waits.get(one.network().renewLease(2, 5, TIMEOUT), TIMEOUT))
        .hasMessageContaining("not leader");
  }

  /** A snapshot with the given content. */
  private static class BytesSource implements SnapshotSource {
    private final byte[] content;
    private volatile boolean isClosed;

    BytesSource(byte[] content) {
      this.content = content;
    }

    @Override
    public SnapshotMeta meta() {
      return new SnapshotMeta(new LogPosition(3, 9), ClusterConfig.ofVoters(List.of(1L, 2L)));
    }

    @Override
    public void writeTo(OutputStream target) throws IOException {
      target.write(content);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
