package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.wire.HashAnswer;
import io.cornerstone.server.peer.wire.HashCall;
import io.cornerstone.server.peer.wire.IntroduceCall;
import io.cornerstone.server.peer.wire.Introduction;
import io.cornerstone.server.peer.wire.LeaseCall;
import io.cornerstone.server.peer.wire.LeaseRenewed;
import io.cornerstone.server.peer.wire.LeaseTtl;
import io.cornerstone.server.peer.wire.PeerBatch;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.peer.wire.PeerWelcome;
import io.cornerstone.server.peer.wire.ProbeAnswer;
import io.cornerstone.server.peer.wire.ProbeCall;
import io.cornerstone.server.peer.wire.PromoteAnswer;
import io.cornerstone.server.peer.wire.PromoteCall;
import io.cornerstone.server.peer.wire.SnapshotPart;
import io.cornerstone.server.peer.wire.SnapshotStored;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.version.Program;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** gRPC service for other members on the peer port. */
final class PeerService extends PeerGrpc.PeerImplBase {
  private static final ServerLog log = ServerLog.of(PeerService.class);

  private final PeerHandler handler;
  private final PeerSeams seams;
  private final LongConsumer onStream;
  private final Set<Inbound> inbound = ConcurrentHashMap.newKeySet();
  private volatile Set<Long> removed = Set.of();
  private volatile int clusterVersion = Program.FIRST;

  /**
   * @param onStream receives the id of each member that opens a stream for its messages
   */
  PeerService(PeerHandler handler, PeerSeams seams, LongConsumer onStream) {
    this.handler = handler;
    this.seams = seams;
    this.onStream = onStream;
  }

  @Override
  public StreamObserver<PeerBatch> exchange(StreamObserver<PeerWelcome> answers) {
    final Inbound stream =
        new Inbound(
            PeerHeaders.FROM.get(), PeerHeaders.VERSION.get(), RestoreHeader.CALLER.get(), answers);
    final FrameReceiver.Request frames = PeerHeaders.FRAMES.get();
    if (frames != null) {
      FrameReceiver.offer(frames, stream);
    }
    answers.onNext(PeerWelcome.getDefaultInstance());
    inbound.add(stream);
    if (removed.contains(stream.from)) { // Since its headers were checked.
      stream.endRemoved();
    } else if (stream.version < clusterVersion) {
      stream.endTooOld();
    } else if (!stream.endIfOtherRestore()) {
      onStream.accept(stream.from);
    }
    return stream;
  }

  /**
   * Closes the streams of removed members with a status that tells them about their removal.
   * Thread-safe.
   */
  void dropRemoved(Set<Long> removedIds) {
    removed = Set.copyOf(removedIds);
    for (Inbound stream : inbound) {
      if (removedIds.contains(stream.from)) {
        stream.endRemoved();
      }
    }
  }

  /** Closes the streams of programs that cannot run this cluster version. Thread-safe. */
  void dropOlderThan(int version) {
    clusterVersion = version;
    for (Inbound stream : inbound) {
      if (stream.version < version) {
        stream.endTooOld();
      }
    }
  }

  Optional<String> restoreMark() {
    return handler.restoreMark();
  }

  /**
   * Closes the streams of other restores, which this member accepted before it had data. Returns
   * their senders. Thread-safe.
   */
  List<Long> dropOtherRestores() {
    final List<Long> senders = new ArrayList<>();
    for (Inbound stream : inbound) {
      if (stream.endIfOtherRestore()) {
        senders.add(stream.from);
      }
    }
    return senders;
  }

  @Override
  public StreamObserver<SnapshotPart> installSnapshot(StreamObserver<SnapshotStored> answers) {
    return SnapshotDownload.start(
        PeerHeaders.FROM.get(), handler, seams, (ServerCallStreamObserver<SnapshotStored>) answers);
  }

  @Override
  public void renewLease(LeaseCall call, StreamObserver<LeaseRenewed> answers) {
    answer(
        handler.renewLease(call.getId()),
        ttl -> LeaseRenewed.newBuilder().setTtl(ttl).build(),
        answers);
  }

  @Override
  public void timeToLive(LeaseCall call, StreamObserver<LeaseTtl> answers) {
    answer(handler.timeToLive(call.getId(), call.getKeys()), PeerService::encode, answers);
  }

  @Override
  public void hash(HashCall call, StreamObserver<HashAnswer> answers) {
    answer(handler.hash(call.getRevision()), PeerService::encode, answers);
  }

  @Override
  public void probe(ProbeCall call, StreamObserver<ProbeAnswer> answers) {
    answers.onNext(ProbeAnswer.getDefaultInstance());
    answers.onCompleted();
  }

  private static HashAnswer encode(PeerHash hash) {
    return HashAnswer.newBuilder()
        .setHash(hash.hash())
        .setCompactRevision(hash.compactRevision())
        .setRevision(hash.revision())
        .setCurrentRevision(hash.currentRevision())
        .build();
  }

  static PeerHash decode(HashAnswer wire) {
    return new PeerHash(
        wire.getHash(), wire.getCompactRevision(), wire.getRevision(), wire.getCurrentRevision());
  }

  @Override
  public void promote(PromoteCall call, StreamObserver<PromoteAnswer> answers) {
    final Identity caller = new Identity(call.getUser(), call.getAuthRevision());
    answer(
        PromoteAnswers.orRefusal(handler.promote(call.getId(), caller)),
        PromoteAnswers::encode,
        answers);
  }

  @Override
  public void introduce(IntroduceCall call, StreamObserver<Introduction> answers) {
    answer(handler.introduce(), ClusterIntroduction::encode, answers);
  }

  static LeaseTtl encode(LeaseTimeToLiveResponse response) {
    return LeaseTtl.newBuilder()
        .setTtl(response.getTTL())
        .setGrantedTtl(response.getGrantedTTL())
        .addAllKeys(response.getKeysList())
        .build();
  }

  static LeaseTimeToLiveResponse decode(long leaseId, LeaseTtl wire) {
    final LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder()
            .setID(leaseId)
            .setTTL(wire.getTtl())
            .setGrantedTTL(wire.getGrantedTtl());
    for (ByteString key : wire.getKeysList()) {
      response.addKeys(key);
    }
    return response.build();
  }

  static <T, R> void answer(
      CompletableFuture<T> result, Function<T, R> encoder, StreamObserver<R> answers) {
    result.whenComplete((value, failure) -> {
      if (failure == null) {
        answers.onNext(encoder.apply(value));
        answers.onCompleted();
      } else {
        answers.onError(
            Status.UNAVAILABLE.withDescription(failure.getMessage()).asRuntimeException());
      }
    });
  }

  /** An incoming message stream of one peer. */
  private final class Inbound implements StreamObserver<PeerBatch>, FrameReceiver.Sink {
    private final long from;
    private final int version;
    private final @Nullable String restoreMark;
    private final StreamObserver<PeerWelcome> answers;
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    Inbound(
        long from, int version, @Nullable String restoreMark, StreamObserver<PeerWelcome> answers) {
      this.restoreMark = restoreMark;
      this.version = version;
      this.from = from;
      this.answers = answers;
    }

    @Override
    public boolean hasEnded() {
      return hasEnded.get();
    }

    @Override
    public void onBatch(ByteString batch) {
      seams.meter().received(from, batch.size());
      final List<Message> messages;
      try {
        messages = BatchDecoder.decode(batch);
      } catch (IllegalArgumentException e) {
        endMalformed(e);
        return;
      }
      handler.received(from, messages);
    }

    @Override
    public void onNext(PeerBatch batch) {
      seams.meter().received(from, batch.getSerializedSize());
      final List<Message> messages = new ArrayList<>(batch.getMessagesCount());
      try {
        for (ByteString message : batch.getMessagesList()) {
          messages.add(BatchDecoder.decodeMessage(message));
        }
      } catch (IllegalArgumentException e) {
        endMalformed(e);
        return;
      }
      handler.received(from, messages);
    }

    @Override
    public void onError(Throwable failure) {
      seams.meter().receiveFailed(from);
      end(() -> {}); // The peer reconnects by itself.
    }

    @Override
    public void onCompleted() {
      end(answers::onCompleted);
    }

    private void endMalformed(Exception e) {
      seams.meter().receiveFailed(from);
      log.warn("malformed peer message: from={}", Long.toHexString(from), e);
      end(() ->
          answers.onError(
              Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException()));
    }

    void endTooOld() {
      end(() ->
          answers.onError(VersionHeaders.tooOld(version, clusterVersion).asRuntimeException()));
    }

    boolean endIfOtherRestore() {
      final Status refusal =
          restoreMark == null ? null : RestoreHeader.refusal(restoreMark, handler.restoreMark());
      if (refusal != null) {
        end(() -> answers.onError(refusal.asRuntimeException()));
      }
      return refusal != null;
    }

    void endRemoved() {
      end(() -> answers.onError(PeerHeaders.removal(from).asRuntimeException()));
    }

    /** Runs {@code last} unless the stream has already ended. */
    void end(Runnable last) {
      if (hasEnded.compareAndSet(false, true)) {
        inbound.remove(this);
        last.run();
      }
    }
  }
}
