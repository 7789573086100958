package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.advanceSeconds;
import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.PutRequest;
import io.cornerstone.protocol.WatchGrpc;
import io.cornerstone.protocol.WatchRequest;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {
  private static final PutRequest PUT = PutRequest.getDefaultInstance();

  private final MemoryBudget memory = new MemoryBudget(MemoryBudget.BYTES_MIN);
  private final long all = memory.requestBytes();
  private final RequestBudget budget = new RequestBudget(memory);
  private final EmbeddedChannel client = connect();

  @Test
  void aRequestThatDoesNotFitIsRefusedAndNeverHandled() {
    Arriving<PutRequest, ?> first = put(all / 2);
    Arriving<PutRequest, ?> second = put(all / 2 + 1);
    second.complete(PUT);
    first.tracer.inboundWireSize(all / 2);
    first.complete(PUT);

    assertThat(second.isRefused()).isTrue();
    assertThat(second.handled).isZero();
    assertThat(first.isRefused()).isFalse();
    assertThat(first.handled).isEqualTo(1);
  }

  @Test
  void oneRequestAndSmallOnesAlwaysFit() {
    assertThat(put(2 * all).isRefused()).isFalse();
    assertThat(put(RequestBudget.SMALL_BYTES_MAX).isRefused()).isFalse();
  }

  @Test
  void aSmallRequestCountsInTheMemoryOfTheClients() {
    Arriving<PutRequest, ?> small = put(1000);
    assertThat(memory.clients().heldBytes()).isEqualTo(1000);
    memory.clients().reserve(memory.totalBytes());
    assertThat(put(1000).call.status).asString().contains("too many requests: ");
    memory.clients().release(memory.totalBytes());

    put(1000).tracer.inboundWireSize(RequestBudget.SMALL_BYTES_MAX);
    small.listener.onCancel();
    assertThat(memory.clients().heldBytes()).isZero();
  }

  @Test
  void aSingleRequestCountsUntilItsCallEnds() {
    Arriving<PutRequest, ?> first = put(all);
    first.complete(PUT);
    assertThat(put(all).isRefused()).isTrue();
    advanceSeconds(client, 2 * ResponseBudget.GRACE_SECONDS);
    assertThat(first.isRefused()).isFalse();

    first.listener.onComplete();
    assertThat(put(all).isRefused()).isFalse();
  }

  @Test
  void aCompressedRequestCountsWithItsFullSize() {
    put(100).tracer.inboundUncompressedSize(all);
    assertThat(put(all).isRefused()).isTrue();
  }

  @Test
  void aMessageOfAStreamCountsUntilItIsDelivered() {
    Arriving<WatchRequest, ?> stream = new Arriving<>(WatchGrpc.getWatchMethod(), all);
    assertThat(put(all).isRefused()).isTrue();
    stream.listener.onMessage(WatchRequest.getDefaultInstance());
    assertThat(put(all).isRefused()).isFalse();
  }

  @Test
  void aStalledRequestLosesItsRoomOnlyIfOthersNeedIt() {
    Arriving<PutRequest, ?> stalled = put(all);
    advanceSeconds(client, 10 * ResponseBudget.GRACE_SECONDS);
    assertThat(stalled.isRefused()).isFalse();

    assertThat(put(all).isRefused()).isTrue();
    advanceSeconds(client, ResponseBudget.GRACE_SECONDS);
    assertThat(stalled.isRefused()).isTrue();
    assertThat(put(all).isRefused()).isFalse();
  }

  @Test
  void aClientThatDoesNotAcceptItsResponseLosesItsRoomOnlyIfOthersNeedIt() {
    Arriving<PutRequest, ?> unread = put(all);
    unread.complete(PUT);
    unread.tracer.outboundMessage(0);
    assertThat(put(all).isRefused()).isTrue();
    passChecks(20);
    assertThat(client.isOpen()).isTrue();

    assertThat(put(all).isRefused()).isTrue();
    passChecks(1);
    assertThat(client.isOpen()).isFalse();
    assertThat(unread.isRefused()).isFalse();
  }

  @Test
  void aCallThatWaitsForItsAnswerKeepsItsConnection() {
    put(all).complete(PUT);
    for (int i = 0; i < 20; i++) {
      assertThat(put(all).isRefused()).isTrue();
      passChecks(1);
    }
    assertThat(client.isOpen()).isTrue();
  }

  private void passChecks(int count) {
    advanceSeconds(client, count * ResponseBudget.GRACE_SECONDS);
  }

  private Arriving<PutRequest, ?> put(long bytes) {
    return new Arriving<>(KVGrpc.getPutMethod(), bytes);
  }

  /** A call of which some bytes have arrived. */
  private final class Arriving<Q, R> {
    final ServerStreamTracer tracer =
        RequestBudget.TRACERS.newServerStreamTracer("", new Metadata());
    final RecordedCall<Q, R> call;
    final ServerCall.Listener<Q> listener;
    int handled;

    Arriving(MethodDescriptor<Q, R> method, long bytes) {
      call = new RecordedCall<>(method, new ClientSocket(client, 1));
      ServerCall.Listener<Q> handler =
          new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q message) {
              handled++;
            }
          };
      Context context = tracer.filterContext(Context.ROOT);
      Context before = context.attach();
      listener = budget.interceptCall(call, new Metadata(), (served, headers) -> handler);
      context.detach(before);
      tracer.inboundWireSize(bytes);
    }

    void complete(Q request) {
      listener.onMessage(request);
      listener.onHalfClose();
    }

    boolean isRefused() {
      return call.status != null
          && EtcdError.REQUEST_TOO_MANY_REQUESTS.message().equals(call.status.getDescription());
    }
  }
}
