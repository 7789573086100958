package io.cornerstone.server.rpc.budget;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.server.peer.AcceptGate;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.rpc.RpcServices;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * {@link RequestBudget} needs its interceptor to run before its tracer gets the first bytes, and on
 * the same thread.
 */
@Timeout(60)
class DirectExecutorIT {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private record Step(String name, Thread thread) {}

  private final EventLoops loops = EventLoops.start("direct");
  private final List<Step> steps = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    loops.close();
  }

  @Test
  void onAClientPort() throws IOException {
    check(RpcServices.configure(NettyServerBuilder.forAddress(ANY_PORT), 1 << 20));
  }

  /** An instance serves clients there, without {@link RpcServices#configure}. */
  @Test
  void onAPeerPort() throws IOException {
    AcceptGate gate = new AcceptGate();
    gate.open();
    check(loops.server(ANY_PORT, InsecureServerCredentials.create(), gate));
  }

  private void check(NettyServerBuilder builder) throws IOException {
    Server server =
        builder
            .addStreamTracerFactory(new Tracers())
            .intercept(new Interceptor())
            .addService(new Puts())
            .build()
            .start();
    URI url = URI.create("http://127.0.0.1:" + server.getPort());
    ManagedChannel channel = loops.channel(url, Duration.ofSeconds(30)).build();
    try {
      PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      var _ = KVGrpc.newBlockingStub(channel).put(put);
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
    assertThat(steps).map(Step::name).startsWith("intercepted", "bytes");
    assertThat(steps).map(Step::thread).containsOnly(steps.get(0).thread());
  }

  private void note(String name) {
    steps.add(new Step(name, Thread.currentThread()));
  }

  private final class Tracers extends ServerStreamTracer.Factory {
    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
      return new ServerStreamTracer() {
        @Override
        public void inboundWireSize(long bytes) {
          note("bytes");
        }
      };
    }
  }

  private final class Interceptor implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      note("intercepted");
      return next.startCall(call, headers);
    }
  }

  private static final class Puts extends KVGrpc.KVImplBase {
    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> responses) {
      responses.onNext(PutResponse.getDefaultInstance());
      responses.onCompleted();
    }
  }
}
