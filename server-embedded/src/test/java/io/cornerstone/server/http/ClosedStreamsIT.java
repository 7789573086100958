package io.cornerstone.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClosedStreamsIT {
  private final Logger grpcLog = Logger.getLogger("io.grpc");
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final Handler reader =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          if (entry.getLoggerName().endsWith("NettyServerHandler")) {
            lines.add(entry.getMessage() + ": " + entry.getThrown());
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  /** Answers with more than the caller's window holds. */
  private static final class Large extends KVGrpc.KVImplBase {
    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> answers) {
      answers.onNext(
          RangeResponse.newBuilder()
              .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20])))
              .build());
      answers.onCompleted();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAnswerThatIsUnsentWhenItsCallerLeavesIsNotLogged(boolean cancels) throws Exception {
    final Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                SharedPort.ofGrpc().plaintext())
            .directExecutor() // So the whole answer is queued before its headers are sent.
            .addService(new Large())
            .build()
            .start();
    final ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
            .usePlaintext()
            .flowControlWindow(64 << 10)
            .build();
    grpcLog.addHandler(reader);
    try {
      final ClientCall<RangeRequest, RangeResponse> call = callWithoutReading(channel);
      if (cancels) {
        call.cancel("the caller gives up", null);
      } else {
        channel.shutdownNow();
      }
      assertThat(server.shutdown().awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      grpcLog.removeHandler(reader);
      channel.shutdownNow();
      server.shutdownNow();
    }

    assertThat(lines).isEmpty();
  }

  private static ClientCall<RangeRequest, RangeResponse> callWithoutReading(ManagedChannel channel)
      throws Exception {
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    final ClientCall<RangeRequest, RangeResponse> call =
        channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onHeaders(Metadata headers) {
            begun.complete(null);
          }
        },
        new Metadata());
    call.sendMessage(RangeRequest.getDefaultInstance());
    call.halfClose();
    begun.get(1, TimeUnit.MINUTES);
    return call;
  }
}
