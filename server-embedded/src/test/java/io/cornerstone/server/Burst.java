package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.grpc.Channel;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Puts of 50 MB in all, of which most must wait for room at a server with a small budget. */
public final class Burst {
  private Burst() {}

  /** Stops the server during the burst. Each put must succeed, or be refused without an effect. */
  public static void assertNoneInDoubt(Channel channel, Runnable stop) throws Exception {
    final KVGrpc.KVFutureStub kv =
        KVGrpc.newFutureStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
    final PutRequest small = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    final PutRequest large =
        small.toBuilder().setValue(ByteString.copyFrom(new byte[500_000])).build();
    kv.put(small).get();
    final List<? extends Future<?>> open = Stream.generate(() -> kv.put(large)).limit(100).toList();
    kv.put(small).get(); // All earlier calls have reached the server.

    stop.run();

    for (Future<?> one : open) {
      try {
        one.get();
      } catch (ExecutionException e) {
        assertThat(e).hasMessageEndingWith("too many requests");
      }
    }
  }
}
