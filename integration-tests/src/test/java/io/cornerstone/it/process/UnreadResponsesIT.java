package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Clients request more data at once than the server has memory. */
class UnreadResponsesIT {
  private static final int TIMEOUT_SECONDS = 60;
  private static final int CALLS = 120;
  private static final int STREAMS = 45;
  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final ByteString VALUE = ByteString.copyFrom(new byte[1_400_000]);
  private static final RangeRequest GET = RangeRequest.newBuilder().setKey(KEY).build();

  private final List<AutoCloseable> connections = new ArrayList<>();
  private final ServerProcess server = ServerProcess.start(withSmallHeap());

  private static ServerBinary withSmallHeap() {
    List<String> command =
        new ArrayList<>(
            List.of("/usr/bin/env", "_JAVA_OPTIONS=-Xmx96m -XX:+ExitOnOutOfMemoryError"));
    command.addAll(Target.checkoutJar().command());
    return new ServerBinary("small heap", command);
  }

  @BeforeEach
  void putLargeValue() throws Exception {
    kv(connect()).put(PutRequest.newBuilder().setKey(KEY).setValue(VALUE).build()).get();
  }

  @AfterEach
  void stop() throws Exception {
    try (server) {
      disconnect();
    }
  }

  @Test
  void unreadGrpcResponsesDoNotBlockOtherClients() throws Exception {
    ManagedChannel unread = leaveUnread();

    KVGrpc.KVFutureStub kv = kv(connect());
    Deque<Future<RangeResponse>> responses = new ArrayDeque<>();
    for (int i = 0; i < CALLS / 2; i++) {
      responses.add(kv.range(GET));
    }
    while (!responses.isEmpty()) {
      assertThat(responses.remove().get().getKvs(0).getValue().size()).isEqualTo(VALUE.size());
    }
    assertThat(unread.getState(false)).isEqualTo(ConnectivityState.READY);
  }

  @Test
  void aClientThatLeavesWithUnreadResponsesCausesNoStackTraces() throws Exception {
    ManagedChannel unread = leaveUnread();

    assertThat(unread.shutdownNow().awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    server.stop();

    assertThat(server.output()).doesNotContain("stacktrace");
  }

  private ManagedChannel leaveUnread() throws Exception {
    ManagedChannel unread = connect();
    for (int i = 0; i < CALLS; i++) {
      ClientCall<TxnRequest, TxnResponse> call =
          unread.newCall(KVGrpc.getTxnMethod(), CallOptions.DEFAULT);
      call.start(new ClientCall.Listener<>() {}, new Metadata());
      call.sendMessage(
          TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(GET)).build());
      call.halfClose();
    }
    assertSmallCallWorks(unread);
    return unread;
  }

  @Test
  void unreadGatewayResponsesLeaveTheMemberUsable() throws Exception {
    for (int i = 0; i < CALLS; i++) {
      request(4); // The socket's own buffer takes the first responses.
    }
    assertSmallCallWorks(connect());

    disconnect();

    assertThat(request(1).getInputStream().readNBytes(12)).asString(US_ASCII).endsWith("200");
  }

  /** Not in the default build: a client on an overloaded machine would become overdue. */
  @Test
  @EnabledIfSystemProperty(named = "cornerstone.fanOut", matches = "true")
  void largeEventReachesMoreStreamsThanFitTheBudget() throws Exception {
    WatchGrpc.WatchStub watch = WatchGrpc.newStub(connect());
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    WatchRequest create =
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();
    for (int i = 0; i < STREAMS; i++) {
      watch.watch(new Recorder(seen)).onNext(create);
      assertThat(seen.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo("events: 0");
    }

    putLargeValue();

    for (int i = 0; i < STREAMS; i++) {
      assertThat(seen.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo("events: 1");
    }
  }

  private record Recorder(BlockingQueue<String> seen) implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse response) {
      seen.add("events: " + response.getEventsCount());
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

  private Socket request(int count) throws IOException {
    Socket socket = new Socket();
    connections.add(socket);
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout(TIMEOUT_SECONDS * 1000);
    socket.connect(
        new InetSocketAddress(server.clientUrl().getHost(), server.clientUrl().getPort()));
    String get = "POST /v3/kv/range HTTP/1.1\r\nContent-Length: 14\r\n\r\n{\"key\":\"aw==\"}";
    socket.getOutputStream().write(get.repeat(count).getBytes(US_ASCII));
    return socket;
  }

  private static void assertSmallCallWorks(ManagedChannel channel) throws Exception {
    assertThat(kv(channel).range(GET.toBuilder().setCountOnly(true).build()).get().getCount())
        .isEqualTo(1);
  }

  private static KVGrpc.KVFutureStub kv(ManagedChannel channel) {
    return KVGrpc.newFutureStub(channel).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** The small window keeps unread responses in the server. */
  private ManagedChannel connect() {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(server.clientUrl().getAuthority())
            .usePlaintext()
            .flowControlWindow(256 << 10)
            .build();
    connections.add(channel::shutdownNow);
    return channel;
  }

  private void disconnect() throws Exception {
    for (AutoCloseable connection : connections) {
      connection.close();
    }
  }
}
