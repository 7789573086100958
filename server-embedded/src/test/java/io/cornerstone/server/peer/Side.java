package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.util.MutableHandlerRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One member with its network and server. */
final class Side implements PeerHandler, AutoCloseable {
  private final long memberId;
  private final String scheme;
  final EventLoops loops;
  final EventLoops peerLoop;
  private final ThreadScheduler scheduler =
      new ThreadScheduler((name, failure) -> {
        throw new AssertionError(name, failure);
      });
  private final MutableHandlerRegistry services = new MutableHandlerRegistry();
  private final Server server;
  final Queue<Message> received = new ConcurrentLinkedQueue<>();
  final AtomicInteger unreachable = new AtomicInteger();
  final AtomicInteger removed = new AtomicInteger();
  final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
  volatile boolean refuses;
  volatile Optional<String> restoreMark = Optional.empty();
  boolean isHasty;
  private boolean isClosed;
  volatile boolean hasReceivedByGrpc;
  long queuedBytesMax = Long.MAX_VALUE;
  volatile CompletableFuture<Void> stored = CompletableFuture.completedFuture(null);
  volatile CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
  volatile boolean isAborted;
  private @Nullable PeerNetwork network;

  /**
   * @param offersFrames false for a port that takes Raft messages only over gRPC
   */
  Side(long memberId, int port, boolean offersFrames) throws IOException {
    this(
        memberId,
        port,
        offersFrames ? SharedPort.ofGrpc().plaintext() : InsecureServerCredentials.create(),
        null);
  }

  /**
   * @param tls for the calls to other members; null for plain connections
   */
  Side(long memberId, int port, ServerCredentials credentials, @Nullable ChannelCredentials tls)
      throws IOException {
    this.scheme = tls == null ? "http" : "https";
    this.memberId = memberId;
    this.loops = EventLoops.start("side-" + memberId);
    this.peerLoop = (tls == null ? loops : loops.withTls(tls)).onFirstThreadOf(loops);
    final AcceptGate gate = new AcceptGate();
    gate.open();
    this.server =
        peerLoop
            .server(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), credentials, gate)
            .fallbackHandlerRegistry(services)
            .build()
            .start();
  }

  URI url() {
    return URI.create(scheme + "://127.0.0.1:" + server.getPort());
  }

  PeerNetwork network() {
    return java.util.Objects.requireNonNull(network);
  }

  void talkTo(Side other, long clusterId, long seed) {
    talkTo(clusterId, seed, Map.of(other.memberId, List.of(other.url())));
  }

  void talkTo(long clusterId, long seed, Map<Long, List<URI>> others) {
    final PeerNetwork made =
        new GrpcPeerNetwork(
            new PeerIdentity(
                "side" + memberId,
                clusterId,
                memberId,
                List.of(url().toString()),
                new TreeMap<>(others)),
            peerLoop,
            new PeerSeams(
                new SystemClock(),
                isHasty ? new HastyScheduler(scheduler) : scheduler,
                new Random(seed),
                PeerMeter.NONE),
            Duration.ofMillis(50),
            services::addService);
    network = made;
    made.start(this);
  }

  @Override
  public void received(long from, List<Message> messages) {
    hasReceivedByGrpc = PeerHeaders.FROM.get() != null;
    received.addAll(messages);
  }

  @Override
  public long queuedBytesMax() {
    return queuedBytesMax;
  }

  @Override
  public void unreachable(long member) {
    unreachable.incrementAndGet();
  }

  @Override
  public IncomingSnapshot snapshot(long from, long term, SnapshotMeta meta) {
    return new IncomingSnapshot() {
      @Override
      public CompletableFuture<Long> chunk(ByteString data) {
        if (refuses) {
          return CompletableFuture.failedFuture(new IOException("no room"));
        }
        try {
          data.writeTo(snapshot);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        return written.thenApply(done -> (long) snapshot.size());
      }

      @Override
      public CompletableFuture<Void> finish(ByteString digest) {
        return stored;
      }

      @Override
      public void abort() {
        isAborted = true;
      }
    };
  }

  @Override
  public Optional<String> restoreMark() {
    return restoreMark;
  }

  @Override
  public Duration pace() {
    return Duration.ofMillis(7);
  }

  @Override
  public void removed() {
    removed.incrementAndGet();
  }

  @Override
  public CompletableFuture<ClusterIntroduction> introduce() {
    final Member self = Member.newBuilder().setID(memberId).build();
    return CompletableFuture.completedFuture(new ClusterIntroduction(7, List.of(self), List.of()));
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(long learner, Identity caller) {
    return refuses
        ? CompletableFuture.failedFuture(new RefusedException(EtcdError.LEARNER_NOT_READY))
        : CompletableFuture.completedFuture(
            MemberPromoteResponse.newBuilder()
                .addMembers(Member.newBuilder().setID(learner))
                .build());
  }

  @Override
  public CompletableFuture<Long> renewLease(long leaseId) {
    return refuses
        ? CompletableFuture.failedFuture(new RefusedException(EtcdError.NOT_LEADER))
        : CompletableFuture.completedFuture(leaseId * 10);
  }

  @Override
  public CompletableFuture<PeerHash> hash(long revision) {
    return refuses
        ? CompletableFuture.failedFuture(new RefusedException(EtcdError.COMPACTED))
        : CompletableFuture.completedFuture(new PeerHash(-7, 3, revision, revision + 1));
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys) {
    return CompletableFuture.completedFuture(
        LeaseTimeToLiveResponse.newBuilder()
            .setID(leaseId)
            .setTTL(3)
            .setGrantedTTL(4)
            .addKeys(ByteString.copyFromUtf8("k"))
            .build());
  }

  @Override
  public void close() throws Exception {
    if (isClosed) {
      return;
    }
    isClosed = true;
    if (network != null) {
      network.close();
    }
    server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
    loops.close();
    scheduler.close();
  }
}
