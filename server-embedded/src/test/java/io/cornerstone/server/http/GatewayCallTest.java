package io.cornerstone.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Flow control of a request stream over HTTP. */
class GatewayCallTest {
  private static final String TEN = "64\r\n" + "{\"ID\":\"7\"}".repeat(10) + "\r\n";

  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new HttpServerCodec(),
          new HttpConnection(
              new Routes()
                  .add(
                      "/watch",
                      Route.any(exchange ->
                          GatewayCall.begin(
                              ServerMethodDefinition.create(
                                  WatchGrpc.getWatchMethod(), this::watch),
                              exchange)))
                  .add(
                      "/stream",
                      Route.any(exchange ->
                          GatewayCall.begin(
                              ServerMethodDefinition.create(
                                  LeaseGrpc.getLeaseKeepAliveMethod(), this::start),
                              exchange))),
              new HttpRules(Set.of(), Set.of(), 1000),
              new HttpLoad(MemoryBudget.ofHeap())));
  private @Nullable ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call;
  private int taken;
  private int watches;
  private boolean isBodyComplete;

  private ServerCall.Listener<LeaseKeepAliveRequest> start(
      ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> started, Metadata headers) {
    call = started;
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(LeaseKeepAliveRequest message) {
        taken++;
      }

      @Override
      public void onHalfClose() {
        isBodyComplete = true;
      }
    };
  }

  private <Q, R> ServerCall.Listener<Q> watch(ServerCall<Q, R> started, Metadata headers) {
    watches++;
    started.request(1);
    return new ServerCall.Listener<>() {
      @Override
      public void onCancel() {
        watches--;
      }
    };
  }

  @AfterEach
  void close() {
    channel.pipeline().firstContext().close();
    channel.finishAndReleaseAll();
  }

  @Test
  void readsFromTheClientOnlyWhatTheHandlerRequests() {
    send("POST /stream HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
    request(2);
    send(TEN);
    assertThat(taken).isEqualTo(2);
    send(TEN);
    assertThat(channel.config().isAutoRead()).isFalse();
    request(8);
    assertThat(taken).isEqualTo(10);
    send("0\r\n\r\n");
    request(9);
    assertThat(isBodyComplete).isFalse();
    request(1);
    assertThat(taken).isEqualTo(20);
    assertThat(isBodyComplete).isTrue();
  }

  @Test
  void pipelinedRequestEndsAWatchSoThatTheConnectionIsReadAgain() {
    send("POST /watch HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}");
    assertThat(watches).isEqualTo(1);

    send("GET /next HTTP/1.1\r\n\r\n");

    assertThat(watches).isZero();
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void pipelinedRequestWaitsForAStreamThatEndsByItself() {
    send("POST /stream HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}GET /next HTTP/1.1\r\n\r\n");
    request(1);

    assertThat(isBodyComplete).isTrue();
    assertThat(Objects.requireNonNull(call).isCancelled()).isFalse();
  }

  @Test
  void theThresholdOfAStreamEndsWithIt() {
    final int before = channel.config().getWriteBufferHighWaterMark();
    send("POST /stream HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}");
    Objects.requireNonNull(call).setOnReadyThreshold(100);
    assertThat(channel.config().getWriteBufferHighWaterMark()).isEqualTo(200);

    call.close(Status.OK, new Metadata());
    channel.runPendingTasks();

    assertThat(channel.config().getWriteBufferHighWaterMark()).isEqualTo(before);
  }

  private void request(int messages) {
    Objects.requireNonNull(call).request(messages);
    channel.runPendingTasks();
  }

  private void send(String text) {
    channel.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
  }
}
