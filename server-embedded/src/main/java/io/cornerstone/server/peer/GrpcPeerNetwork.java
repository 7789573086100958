package io.cornerstone.server.peer;

import com.google.protobuf.Empty;
import com.google.protobuf.Int32Value;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.peer.wire.HashAnswer;
import io.cornerstone.server.peer.wire.HashCall;
import io.cornerstone.server.peer.wire.IntroduceCall;
import io.cornerstone.server.peer.wire.Introduction;
import io.cornerstone.server.peer.wire.LeaseCall;
import io.cornerstone.server.peer.wire.LeaseRenewed;
import io.cornerstone.server.peer.wire.LeaseTtl;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.peer.wire.PromoteAnswer;
import io.cornerstone.server.peer.wire.PromoteCall;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.snapshot.SnapshotSource;
import io.cornerstone.server.version.KnownVersions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@link PeerNetwork} over gRPC. */
public final class GrpcPeerNetwork implements PeerNetwork {
  /** Delays the next snapshot after a proxy's refusal, which lasts until an operator acts. */
  private static final Duration REFUSED_PAUSE = Duration.ofSeconds(5);

  private final PeerTable table;
  private final EventLoops loops;
  private final SerialExecutor timer;
  private final SerialExecutor uploads;
  private final PeerSeams seams;
  private final Duration heartbeat;
  private final PeerIdentity self;
  private final KnownVersions versions;
  private final Consumer<ServerServiceDefinition> serve;
  private final Set<SnapshotUpload> running = ConcurrentHashMap.newKeySet();

  private volatile @Nullable PeerService service; // null before the start.
  private Optional<String> linksMark = Optional.empty(); // The restore mark at the last update.
  private int linksVersion; // The cluster version at the last update.

  /**
   * @param heartbeat heartbeat interval; pauses between connection attempts and pings are multiples
   *     of it
   * @param serve registers the gRPC service on the peer port when this network starts
   */
  public GrpcPeerNetwork(
      PeerIdentity self,
      EventLoops loops,
      PeerSeams seams,
      Duration heartbeat,
      Consumer<ServerServiceDefinition> serve) {
    this.table = new PeerTable(self.ownUrls(), self.peerUrls());
    this.loops = loops;
    this.seams = seams;
    this.timer = seams.scheduler().serial("peer-" + self.name());
    this.uploads = seams.scheduler().serial("upload-" + self.name());
    this.heartbeat = heartbeat;
    this.self = self;
    this.versions = self.versions();
    this.linksVersion = versions.cluster();
    this.serve = serve;
    seams.meter().self(self.memberId());
  }

  /**
   * Configures a server for the peer port: allows large messages and the keep-alive pings of {@link
   * PeerChannel}.
   */
  public static NettyServerBuilder configure(NettyServerBuilder builder) {
    return builder
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .permitKeepAliveTime(PeerChannel.KEEP_ALIVE_SECONDS / 2, TimeUnit.SECONDS)
        .permitKeepAliveWithoutCalls(true);
  }

  @Override
  public void start(PeerHandler handler) {
    final PeerService started = new PeerService(handler, seams, this::streamOpened);
    linksMark = handler.restoreMark();
    service = started;
    final PeerHeaders headers = new PeerHeaders(self, table, handler);
    final ServerServiceDefinition.Builder calls =
        ServerServiceDefinition.builder(PeerGrpc.SERVICE_NAME);
    started.bindService().getMethods().forEach(calls::addMethod);
    calls.addMethod(PaceCall.servedBy(handler));
    calls.addMethod(VersionCall.servedBy(handler)).addMethod(RefusalCall.servedBy(handler));
    serve.accept(ServerInterceptors.intercept(calls.build(), headers));
    table.start(
        new PeerChannel.Surroundings(loops, timer, seams.random(), heartbeat, seams.meter()),
        handler,
        headers::to);
    new PeerProbes(table, timer, seams, heartbeat).begin();
  }

  private void streamOpened(long from) {
    final PeerLink link = table.link(from);
    if (link != null) {
      link.called();
    }
  }

  @Override
  public void update(List<String> own, SortedMap<Long, List<URI>> others, Set<Long> removed) {
    table.update(own, others, removed);
    final PeerService started = service;
    if (started != null) {
      started.dropRemoved(removed);
      started.dropOlderThan(versions.cluster());
      followRestoreMark(started, others.keySet());
    }
    versions.forget(removed);
    final int version = versions.cluster();
    if (version > linksVersion) {
      linksVersion = version;
      for (long member : others.keySet()) {
        headersChanged(member, versions.of(member).orElse(version) >= version);
      }
    }
  }

  /** A member that has started empty gets its mark with its first data. */
  private void followRestoreMark(PeerService started, Set<Long> members) {
    final Optional<String> mark = started.restoreMark();
    if (!mark.equals(linksMark)) {
      linksMark = mark;
      final List<Long> refused = started.dropOtherRestores();
      members.forEach(member -> headersChanged(member, !refused.contains(member)));
    }
  }

  private void headersChanged(long member, boolean mayStayOpen) {
    final PeerLink link = table.link(member);
    if (link != null) {
      link.headersChanged(mayStayOpen);
    }
  }

  @Override
  public void send(long to, List<Message> messages) {
    final PeerLink link = table.link(to);
    if (link != null) {
      link.send(messages);
    }
  }

  @Override
  public CompletableFuture<Void> sendSnapshot(long to, long term, SnapshotSource snapshot) {
    final Channel channel = table.channel(to);
    if (channel == null) {
      snapshot.close();
      return CompletableFuture.failedFuture(new IOException("unknown member"));
    }
    final PeerMeter meter = seams.meter();
    final SnapshotUpload upload =
        new SnapshotUpload(term, snapshot, bytes -> meter.sent(to, bytes));
    final long before = seams.clock().monotonicNanos();
    running.add(upload);
    meter.snapshotSending(to);
    uploads.execute(() -> {
      upload.run(channel);
      limitAnswer(upload);
    });
    // A dependent stage would wrap the failure, whose type tells the caller of a damaged store.
    final CompletableFuture<Void> result = new CompletableFuture<>();
    var _ =
        upload
            .stored()
            .whenComplete((done, failure) -> {
              running.remove(upload);
              meter.snapshotSent(to, failure == null, seams.clock().monotonicNanos() - before);
              if (failure == null) {
                result.complete(null);
              } else if (SnapshotUpload.isTooLarge(failure)) {
                timer.schedule(REFUSED_PAUSE, () -> result.completeExceptionally(failure));
              } else {
                result.completeExceptionally(failure);
              }
            });
    var _ =
        result.whenComplete((done, failure) -> {
          if (result.isCancelled()) {
            timer.execute(() -> upload.cancel("the leader has given up the snapshot"));
          }
        });
    return result;
  }

  /**
   * Limits the time for the peer's answer after the last byte, since the leader keeps its log until
   * the transfer ends.
   */
  private void limitAnswer(SnapshotUpload upload) {
    final SerialExecutor.Cancellable limit =
        timer.schedule(
            upload.answerTimeout(),
            () -> upload.cancel("the peer did not confirm the snapshot in time"));
    upload.stored().whenComplete((done, failure) -> limit.cancel());
  }

  @Override
  public CompletableFuture<Long> renewLease(long leader, long leaseId, Duration timeout) {
    return this.<LeaseRenewed, Long>call(
        leader,
        timeout,
        (stub, answers) -> stub.renewLease(LeaseCall.newBuilder().setId(leaseId).build(), answers),
        LeaseRenewed::getTtl);
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
      long leader, long leaseId, boolean keys, Duration timeout) {
    return this.<LeaseTtl, LeaseTimeToLiveResponse>call(
        leader,
        timeout,
        (stub, answers) ->
            stub.timeToLive(LeaseCall.newBuilder().setId(leaseId).setKeys(keys).build(), answers),
        wire -> PeerService.decode(leaseId, wire));
  }

  @Override
  public CompletableFuture<PeerHash> hash(long member, long revision, Duration timeout) {
    return this.<HashAnswer, PeerHash>call(
        member,
        timeout,
        (stub, answers) -> stub.hash(HashCall.newBuilder().setRevision(revision).build(), answers),
        PeerService::decode);
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(
      long leader, long memberId, Identity caller, Duration timeout) {
    final PromoteCall request =
        PromoteCall.newBuilder()
            .setId(memberId)
            .setUser(caller.user())
            .setAuthRevision(caller.authRevision())
            .build();
    return this.<PromoteAnswer, MemberPromoteResponse>call(
        leader, timeout, (stub, answers) -> stub.promote(request, answers), PromoteAnswers::decode);
  }

  @Override
  public CompletableFuture<ClusterIntroduction> introduce(long member, Duration timeout) {
    return this.<Introduction, Introduction>call(
            member,
            timeout,
            detached(PeerGrpc.getIntroduceMethod(), IntroduceCall.getDefaultInstance()),
            wire -> wire)
        .thenApply(wire -> {
          try {
            return ClusterIntroduction.decode(wire);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  @Override
  public CompletableFuture<Integer> version(long member, int mark, Duration timeout) {
    return call(
        member, timeout, detached(VersionCall.METHOD, Int32Value.of(mark)), Int32Value::getValue);
  }

  @Override
  public void refuse(long member, List<Long> requestIds, Duration timeout) {
    var _ =
        call(
            member,
            timeout,
            detached(RefusalCall.METHOD, RefusalCall.encode(requestIds)),
            any -> any);
  }

  @Override
  public CompletableFuture<Duration> pace(long member, Duration timeout) {
    return call(
        member, timeout, detached(PaceCall.METHOD, Empty.getDefaultInstance()), PaceCall::decode);
  }

  /** A call that is not cancelled with the client's call that this thread may be handling. */
  private static <Q, W> UnaryCall<W> detached(MethodDescriptor<Q, W> method, Q request) {
    return (stub, answers) ->
        Context.ROOT.run(() ->
            ClientCalls.asyncUnaryCall(
                stub.getChannel().newCall(method, stub.getCallOptions()), request, answers));
  }

  @Override
  public boolean isConnected(long member) {
    final PeerLink link = table.link(member);
    return link != null && link.isOpen();
  }

  @Override
  public void close() {
    running.forEach(upload -> upload.cancel("the member is closing"));
    table.close();
    uploads.close();
    timer.close();
  }

  /** Starts a unary call. */
  private interface UnaryCall<W> {
    void start(PeerGrpc.PeerStub stub, StreamObserver<W> answers);
  }

  private <W, T> CompletableFuture<T> call(
      long to, Duration timeout, UnaryCall<W> call, Function<W, T> decoder) {
    final Channel channel = table.channel(to);
    if (channel == null) {
      return CompletableFuture.failedFuture(new IOException("unknown member"));
    }
    final CompletableFuture<T> result = new CompletableFuture<>();
    call.start(
        PeerGrpc.newStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS),
        new Answer<>(result, decoder));
    return result;
  }

  /** Completes a future with the answer to a unary call. */
  record Answer<W, T>(CompletableFuture<T> result, Function<W, T> decoder)
      implements StreamObserver<W> {
    @Override
    public void onNext(W wire) {
      try {
        result.complete(decoder.apply(wire));
      } catch (RuntimeException e) {
        result.completeExceptionally(e); // The peer refused the call, or its answer is malformed.
      }
    }

    @Override
    public void onError(Throwable failure) {
      result.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      result.completeExceptionally(new IOException("the peer did not answer"));
    }
  }
}
