package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A member and its proxy, each with a heap that is smaller than the data under one prefix. */
class LargeRevisionIT {
  private static final int KEYS = 100;
  private static final int TIMEOUT_SECONDS = 60;
  private static final ByteString FROM = ByteString.copyFromUtf8("k");
  private static final ByteString UNTIL = ByteString.copyFromUtf8("l");
  private static final ByteString VALUE = ByteString.copyFrom(new byte[1_400_000]);

  @Test
  void onlyReadsAndWatchersThatDoNotFitAreRefused() throws Exception {
    String address = "127.0.0.1:" + TestPorts.some(1).get(0);
    ManagedChannel channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    try (ServerProcess member = ServerProcess.start(withSmallHeap());
        RunningCommand proxy = startProxy(member, address)) {
      proxy.awaitText("started gRPC proxy", ServerProcess.PATIENCE);
      KVGrpc.KVBlockingStub kv =
          KVGrpc.newBlockingStub(channel).withMaxInboundMessageSize(32 << 20);
      for (int i = 0; i < KEYS; i++) {
        kv.put(put("k" + i).setValue(VALUE).build());
      }
      assertLargeReadsAreRefused(kv);
      BlockingQueue<String> plain = watch(channel, range());
      BlockingQueue<String> previous = watch(channel, range().setPrevKv(true));
      BlockingQueue<String> single =
          watch(channel, range().setKey(put("k1").getKey()).clearRangeEnd().setPrevKv(true));
      BlockingQueue<String> fragmented = watch(channel, range().setPrevKv(true).setFragment(true));

      kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(UNTIL).build());

      assertThat(next(previous)).contains("revision " + (KEYS + 2), "memory-budget-bytes=");
      assertThat(next(plain)).isEqualTo("events: " + KEYS);
      assertThat(next(single)).isEqualTo("events: 1");
      kv.put(put("k1").build());
      for (int i = 1; i < KEYS; i++) {
        assertThat(next(fragmented)).isEqualTo("events: 1 and more");
      }
      assertThat(List.of(next(fragmented), next(fragmented))).containsOnly("events: 1");
      assertThat(next(plain)).isEqualTo("events: 1");
      assertThat(next(single)).isEqualTo("events: 1");
    } finally {
      channel.shutdownNow();
    }
  }

  private static void assertLargeReadsAreRefused(KVGrpc.KVBlockingStub kv) {
    RangeRequest all = RangeRequest.newBuilder().setKey(FROM).setRangeEnd(UNTIL).build();
    RangeRequest byValue =
        all.toBuilder()
            .setSortTarget(RangeRequest.SortTarget.VALUE)
            .setSortOrder(RangeRequest.SortOrder.ASCEND)
            .setLimit(1)
            .build();
    RequestOp one = RequestOp.newBuilder().setRequestRange(all.toBuilder().setLimit(1)).build();
    TxnRequest many = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(KEYS, one)).build();
    for (Runnable read :
        List.<Runnable>of(() -> kv.range(all), () -> kv.range(byValue), () -> kv.txn(many))) {
      assertThatThrownBy(read::run)
          .hasMessageContainingAll("RESOURCE_EXHAUSTED", "memory-budget-bytes=");
    }
    assertThat(kv.range(all.toBuilder().setKeysOnly(true).build()).getKvsCount()).isEqualTo(KEYS);
    List<Integer> streamed = new ArrayList<>();
    kv.rangeStream(all.toBuilder().setLimit(16).build())
        .forEachRemaining(part -> streamed.add(part.getRangeResponse().getKvsCount()));
    assertThat(streamed.stream().mapToInt(count -> count).sum()).isEqualTo(16);
  }

  private static ServerBinary withSmallHeap() {
    List<String> command =
        new ArrayList<>(
            List.of("/usr/bin/env", "_JAVA_OPTIONS=-Xmx128m -XX:+ExitOnOutOfMemoryError"));
    command.addAll(Target.checkoutJar().command());
    return new ServerBinary("small heap", command);
  }

  private static RunningCommand startProxy(ServerProcess member, String address) {
    String endpoint = member.clientUrl().getAuthority();
    return RunningCommand.start(
        withSmallHeap()
            .with(
                List.of("grpc-proxy", "--endpoints", endpoint, "start", "--listen-addr", address)),
        Map.of(),
        "");
  }

  private static PutRequest.Builder put(String key) {
    return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
  }

  private static WatchCreateRequest.Builder range() {
    return WatchCreateRequest.newBuilder().setKey(FROM).setRangeEnd(UNTIL);
  }

  private static BlockingQueue<String> watch(
      ManagedChannel channel, WatchCreateRequest.Builder create) throws InterruptedException {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    WatchGrpc.newStub(channel)
        .watch(new Recorder(seen))
        .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
    assertThat(next(seen)).isEqualTo("events: 0");
    return seen;
  }

  private static String next(BlockingQueue<String> seen) throws InterruptedException {
    return String.valueOf(seen.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  private record Recorder(BlockingQueue<String> seen) implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse response) {
      seen.add(
          response.getCanceled()
              ? response.getCancelReason()
              : "events: "
                  + response.getEventsCount()
                  + (response.getFragment() ? " and more" : ""));
    }

    @Override
    public void onError(Throwable failure) {
      seen.add(failure.toString());
    }

    @Override
    public void onCompleted() {
      seen.add("completed");
    }
  }
}
