package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.rpc.StreamRecorder;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A plain gRPC client, which repairs nothing, reads the batches of a watch stream. */
class WatchFanOutIT {
  private static final int WATCHERS = 300;
  private static final ByteString KEY = ByteString.copyFromUtf8("a");

  @Test
  void eachWatcherGetsEachEventWhateverItsSize() throws InterruptedException {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      server.ready().join();
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.clientUrls().get(0).getPort())
              .usePlaintext()
              .build();
      try {
        StreamRecorder<WatchResponse> responses = new StreamRecorder<>();
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(channel).watch(responses);
        WatchCreateRequest create = WatchCreateRequest.newBuilder().setKey(KEY).build();
        for (int i = 0; i < WATCHERS; i++) {
          requests.onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
        }
        for (int i = 0; i < WATCHERS; i++) {
          assertThat(responses.next().getWatchId()).isEqualTo(i);
        }
        for (int bytes : new int[] {0, 300, 4000, 5000}) {
          ByteString value = ByteString.copyFrom(new byte[bytes]);
          KVGrpc.newBlockingStub(channel)
              .put(PutRequest.newBuilder().setKey(KEY).setValue(value).build());
          Set<Long> served = new HashSet<>();
          for (int i = 0; i < WATCHERS; i++) {
            WatchResponse response = responses.next();
            assertThat(response.getEvents(0).getKv().getValue()).isEqualTo(value);
            served.add(response.getWatchId());
          }
          assertThat(served).hasSize(WATCHERS);
        }
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
