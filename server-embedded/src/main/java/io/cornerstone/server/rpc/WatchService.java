package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.budget.BatchUnwrapper;
import io.cornerstone.server.rpc.budget.EventRoom;
import io.cornerstone.server.rpc.budget.MessageBatch;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.watch.RangeGuard;
import io.cornerstone.server.watch.WatchSink;
import io.cornerstone.server.watch.WatchStream;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.netty.util.internal.ThreadExecutorMap;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** gRPC service for watch streams. */
final class WatchService implements BindableService {
  /**
   * Maximum number of requests read from the client but not yet processed. Control responses are
   * not subject to flow control, so this also limits their number.
   */
  private static final int IN_FLIGHT_MAX = 64;

  /**
   * A client with more unsent bytes counts as slow. gRPC's default is too low: one event for a
   * hundred watchers exceeds it.
   */
  private static final int UNSENT_BYTES_MAX = 128 << 10;

  private final MemberApi member;
  private final WatchEncoder encoder = new WatchEncoder();
  private volatile ResponseHeader lastHeader = ResponseHeader.getDefaultInstance();

  WatchService(MemberApi member) {
    this.member = member;
  }

  @Override
  public ServerServiceDefinition bindService() {
    MethodDescriptor<WatchRequest, WatchResponse> watch = WatchGrpc.getWatchMethod();
    return ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
        .addMethod(
            watch.toBuilder(
                    watch.getRequestMarshaller(),
                    MessageBatch.orSingle(WatchResponse.class, encoder))
                .build(),
            ServerCalls.asyncBidiStreamingCall(this::watch))
        .build();
  }

  /** The watchers of a revision share one header. */
  private ResponseHeader header(long revision) {
    ResponseHeader header = lastHeader;
    if (header.getRevision() != revision || header.getRaftTerm() != member.raftStatus().term()) {
      header = member.header(revision);
      lastHeader = header;
    }
    return header;
  }

  private StreamObserver<WatchRequest> watch(StreamObserver<Object> observer) {
    ServerCallStreamObserver<Object> client = (ServerCallStreamObserver<Object>) observer;
    Sink sink = new Sink(client);
    WatchStream stream = member.watches().open(sink);
    client.disableAutoRequest();
    client.setOnReadyThreshold(UNSENT_BYTES_MAX);
    client.setOnReadyHandler(() -> {
      sink.resumeRequests();
      stream.ready();
    });
    client.setOnCancelHandler(stream::close);
    client.setOnCloseHandler(stream::close);
    client.request(IN_FLIGHT_MAX);
    return new Requests(member, stream);
  }

  /** Passes on the client's requests. */
  private record Requests(MemberApi member, WatchStream stream)
      implements StreamObserver<WatchRequest> {
    @Override
    public void onNext(WatchRequest request) {
      stream.request(request, guard());
    }

    /** Checks the caller's permissions as of the creation of the watch. */
    private RangeGuard guard() {
      AccessState access = member.access();
      if (!access.isEnabled()) {
        Context call = Context.current();
        return (key, rangeEnd) ->
            member.access().isEnabled() // It was switched on before the watch was created.
                ? Callers.in(call, this::guard).refusal(key, rangeEnd)
                : null;
      }
      try {
        Identity caller = Callers.current();
        boolean isCurrent = caller.authRevision() == access.revision();
        return (key, rangeEnd) -> refusal(caller, isCurrent, key, rangeEnd);
      } catch (RefusedException e) {
        return (key, rangeEnd) -> Statuses.goText(e.error());
      }
    }

    private @Nullable String refusal(
        Identity caller, boolean wasCurrent, ByteString key, ByteString rangeEnd) {
      AccessState access = member.access();
      try {
        access.rights(wasCurrent ? access.renewed(caller) : caller).checkRead(key, rangeEnd);
        return null;
      } catch (RefusedException e) {
        return Statuses.goText(e.error());
      }
    }

    @Override
    public void onError(Throwable failure) {
      stream.close();
    }

    /** The client half-closed the stream. Its watchers stay active, as in etcd. */
    @Override
    public void onCompleted() {}
  }

  /**
   * Sends responses to the client. Reads further requests only while the client reads responses.
   */
  private final class Sink implements WatchSink {
    private final ServerCallStreamObserver<Object> client;

    /** The event loop of the connection; null if the call has none, as in a simulation. */
    private final @Nullable Executor eventLoop = ThreadExecutorMap.currentExecutor();

    private final @Nullable EventRoom room = EventRoom.KEY.get();

    /** Number of further requests to read once the client is ready again. */
    private final AtomicInteger held = new AtomicInteger();

    /** Null if the responses must be sent one by one. */
    private final @Nullable WatchBatcher batcher;

    Sink(ServerCallStreamObserver<Object> client) {
      this.client = client;
      BatchUnwrapper unwrapper = eventLoop == null || room == null ? null : room.unwrapper();
      this.batcher =
          unwrapper == null
              ? null
              : new WatchBatcher(encoder, unwrapper::takesBatches, client::onNext);
    }

    @Override
    public ResponseHeader header(long revision) {
      return WatchService.this.header(revision);
    }

    @Override
    public void send(WatchResponse response) {
      if (batcher == null) {
        client.onNext(response);
      } else {
        batcher.add(response);
      }
    }

    @Override
    public void flush() {
      if (batcher != null) {
        batcher.flush();
      }
    }

    @Override
    public void runSender(Runnable sender) {
      if (eventLoop == null) {
        sender.run();
      } else {
        eventLoop.execute(sender);
      }
    }

    @Override
    public boolean isReady() {
      return client.isReady();
    }

    @Override
    public boolean reserve(long eventBytes, WatchStream stream) {
      return room == null || room.reserve(eventBytes, stream::ready);
    }

    @Override
    public void queued(long eventBytes) {
      if (room != null) {
        room.queued();
      }
    }

    @Override
    public void requestDone() {
      held.incrementAndGet();
      resumeRequests();
    }

    void resumeRequests() {
      if (client.isReady()) {
        int requests = held.getAndSet(0);
        if (requests > 0) {
          client.request(requests);
        }
      }
    }
  }
}
