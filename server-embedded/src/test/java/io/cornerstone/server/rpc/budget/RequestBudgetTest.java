package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.advanceSeconds;
import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestBudgetTest {
  private static final PutRequest PUT = PutRequest.getDefaultInstance();

  private final MemoryBudget memory = new MemoryBudget(MemoryBudget.BYTES_MIN);
  private final long all = 2 * memory.requestBytes(); // For requests that cannot wait.
  private final RequestBudget budget = new RequestBudget(memory, Integer.MAX_VALUE);
  private final EmbeddedChannel client = connect();

  @Test
  void anUnannouncedRequestThatDoesNotFitIsRefusedAndNeverHandled() {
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
    assertThat(put(RequestClaim.SMALL_BYTES_MAX).isRefused()).isFalse();
  }

  @Test
  void aSmallRequestCountsInTheMemoryOfTheClients() {
    Arriving<PutRequest, ?> small = put(1000);
    assertThat(memory.clients().heldBytes()).isEqualTo(1000);
    memory.clients().reserve(Use.WATCHER, memory.totalBytes());
    assertThat(put(1000).call.status).asString().contains("too many requests: ");
    memory.clients().release(Use.WATCHER, memory.totalBytes());

    put(1000).tracer.inboundWireSize(RequestClaim.SMALL_BYTES_MAX);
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
    passChecks(200);
    assertThat(client.isOpen()).isTrue();

    assertThat(put(all).isRefused()).isTrue();
    passChecks(1);
    assertThat(client.isOpen()).isFalse();
    assertThat(unread.isRefused()).isFalse();
  }

  @Test
  void aCallThatWaitsForItsAnswerKeepsItsConnection() {
    put(all).complete(PUT);
    for (int i = 0; i < 200; i++) {
      assertThat(put(all).isRefused()).isTrue();
      passChecks(1);
    }
    assertThat(client.isOpen()).isTrue();
  }

  @Test
  void anAnnouncedRequestIsNotReadBeforeItHasRoom() {
    Arriving<PutRequest, ?> first = announce(client, all);
    Arriving<PutRequest, ?> second = announce(client, all);
    Arriving<PutRequest, ?> small = announce(client, RequestClaim.SMALL_BYTES_MAX);
    assertThat(reading(first, second, small)).containsExactly(true, false, true);

    first.listener.onComplete();

    assertThat(reading(second)).containsExactly(true);
    assertThat(second.isRefused()).isFalse();
  }

  @Test
  void beforeAStopOnlyLargeRequestsThatHaveHadNoEffectAreRefused() {
    Arriving<PutRequest, ?> handled = put(all / 2);
    handled.complete(PUT);
    Arriving<PutRequest, ?> arriving = put(all / 2);
    Arriving<PutRequest, ?> second = announce(client, all);
    Arriving<PutRequest, ?> third = announce(client, all);
    Arriving<PutRequest, ?> small = put(10);

    memory.clients().refuseLargeRequests();
    arriving.complete(PUT);
    small.complete(PUT);
    handled.listener.onComplete();

    assertThat(reading(second, third)).containsOnly(false);
    assertThat(List.of(arriving, second, third)).allMatch(one -> one.isRefused() && !one.hasRun);
    assertThat(List.of(handled, small)).allMatch(one -> !one.isRefused() && one.hasRun);
  }

  @Test
  void beforeAStopTheRequestsOnASlowLinkAreRefused() {
    List<Arriving<PutRequest, ?>> puts = List.of(announce(client, all), announce(client, all));
    memory.clients().refuseLargeRequests();
    passChecks(1);
    assertThat(puts).allMatch(Arriving::isRefused);
  }

  @Test
  void aStopDoesNotWaitForTheRequestOfALock() {
    Arriving<LockRequest, ?> lock = new Arriving<>(LockGrpc.getLockMethod(), 1000);
    lock.complete(LockRequest.getDefaultInstance());
    assertThat(memory.clients().hasCalls()).isFalse();
    lock.listener.onCancel();
    assertThat(memory.clients().heldBytes()).isZero();
  }

  @Test
  void connectionsTakeTurns() {
    Arriving<PutRequest, ?> first = announce(client, all);
    Arriving<PutRequest, ?> second = announce(client, all);
    Arriving<PutRequest, ?> other = announce(connect(), all);

    first.listener.onComplete();
    assertThat(reading(second, other)).containsExactly(false, true);
    other.listener.onComplete();

    assertThat(reading(second)).containsExactly(true);
  }

  @Test
  void oneConnectionLeavesHalfOfTheRoomToTheOthers() {
    long quarter = memory.requestBytes() / 4;

    assertThat(
            reading(
                announce(client, quarter),
                announce(client, quarter),
                announce(client, quarter),
                announce(connect(), quarter)))
        .containsExactly(true, true, false, true);
  }

  @Test
  void onlyAFullLineRefusesAndOnlyThoseWhoAreInIt() {
    announce(client, all);
    Arriving<PutRequest, ?> waiting = announce(client, all);
    for (long i = 1; i < memory.totalBytes() / 3 / RequestFrames.WINDOW_BYTES; i++) {
      assertThat(announce(client, all).isRefused()).isFalse();
    }

    assertThat(announce(client, all).isRefused()).isTrue();
    waiting.listener.onCancel();
    assertThat(announce(client, all).isRefused()).isFalse();
    assertThat(announce(connect(), all).isRefused()).isFalse();
  }

  @Test
  void manyConnectionsCannotLengthenTheLineWithoutLimit() {
    announce(client, all);
    long waitingBytes = 0;
    while (waitingBytes <= memory.totalBytes() && !announce(connect(), all).isRefused()) {
      waitingBytes += RequestFrames.WINDOW_BYTES;
    }

    assertThat(waitingBytes).isBetween(memory.totalBytes() / 5 * 2, memory.totalBytes() / 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aSenderThatStallsOrTricklesSoonHoldsUpNobody(int bytesPerCheck) {
    Arriving<PutRequest, ?> slow = announce(client, all);
    Arriving<PutRequest, ?> next = announce(client, all);
    Arriving<PutRequest, ?> other = announce(connect(), all);

    for (int i = 0; i < 2; i++) {
      slow.tracer.inboundWireSize(bytesPerCheck);
      passChecks(1);
    }

    assertThat(reading(next, other)).containsExactly(false, true);
    slow.complete(PUT);
    assertThat(slow.handled).isEqualTo(1);
  }

  @Test
  void aClientThatDoesNotAcceptItsResponseSoonHoldsUpNobody() {
    Arriving<PutRequest, ?> unread = announce(client, all);
    unread.complete(PUT);
    unread.tracer.outboundMessage(0);
    Arriving<PutRequest, ?> other = announce(connect(), all);

    passChecks(2);

    assertThat(reading(other)).containsExactly(true);
  }

  @Test
  void aStalledConnectionLosesItsPlacesButASlowOneKeepsThem() {
    Arriving<PutRequest, ?> first = announce(client, all);
    Arriving<PutRequest, ?> second = announce(client, all);
    announce(connect(), all);
    announce(connect(), all);

    for (int i = 0; i < 20; i++) {
      first.tracer.inboundWireSize(1);
      passChecks(1);
    }
    passChecks(7);
    assertThat(first.isRefused()).isFalse();
    passChecks(1);

    assertThat(List.of(first, second)).allMatch(Arriving::isRefused);
  }

  /** An HTTP/2 proxy sends the requests of many clients on one connection. */
  @Test
  void aStalledRequestDoesNotHoldUpItsOwnConnectionForEver() {
    Arriving<PutRequest, ?> stalled = announce(client, all);
    Arriving<PutRequest, ?> next = announce(client, all);

    passChecks(120);
    assertThat(stalled.isRefused()).isFalse();
    passChecks(1);

    assertThat(stalled.isRefused()).isTrue();
    assertThat(reading(next)).containsExactly(true);
  }

  @Test
  void aCallThatWaitsForALockLeavesTheRoom() {
    Arriving<LockRequest, ?> lock = new Arriving<>(LockGrpc.getLockMethod(), all);
    Arriving<PutRequest, ?> put = announce(client, all);

    lock.complete(LockRequest.getDefaultInstance());

    assertThat(reading(put)).containsExactly(true);
    assertThat(lock.handled).isEqualTo(1);
    assertThat(memory.clients().heldBytes()).isEqualTo(all);
  }

  private Arriving<PutRequest, ?> announce(EmbeddedChannel from, long bytes) {
    Arriving<PutRequest, ?> put =
        new Arriving<>(KVGrpc.getPutMethod(), from, RequestBudget.LOCAL_TRACERS);
    put.tracer.inboundMessageRead(0, bytes, bytes);
    return put;
  }

  private static List<Boolean> reading(Arriving<?, ?>... calls) {
    List<Boolean> reading = new ArrayList<>();
    for (Arriving<?, ?> one : calls) {
      ((EmbeddedChannel) one.socket.channel()).runPendingTasks();
      reading.add(one.call.requested > 0);
    }
    return reading;
  }

  private void passChecks(int count) {
    for (int i = 0; i < count; i++) {
      client.advanceTimeBy(250, TimeUnit.MILLISECONDS);
      client.runScheduledPendingTasks();
      client.runPendingTasks();
    }
  }

  private Arriving<PutRequest, ?> put(long bytes) {
    return new Arriving<>(KVGrpc.getPutMethod(), bytes);
  }

  /** A call of which some bytes have arrived. */
  private final class Arriving<Q, R> {
    final ServerStreamTracer tracer;
    final ClientSocket socket;
    final RecordedCall<Q, R> call;
    final ServerCall.Listener<Q> listener;
    int handled;
    boolean hasRun; // A unary method runs at the half-close.

    Arriving(MethodDescriptor<Q, R> method, long bytes) {
      this(method, client, RequestBudget.TRACERS);
      tracer.inboundWireSize(bytes);
    }

    Arriving(
        MethodDescriptor<Q, R> method, EmbeddedChannel from, ServerStreamTracer.Factory tracers) {
      tracer = tracers.newServerStreamTracer("", new Metadata());
      socket = new ClientSocket(from, 1);
      call = new RecordedCall<>(method, socket);
      ServerCall.Listener<Q> handler =
          new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q message) {
              handled++;
            }

            @Override
            public void onHalfClose() {
              hasRun = true;
            }
          };
      Context context = tracer.filterContext(Context.ROOT);
      Context before = context.attach();
      listener =
          budget.interceptCall(
              call,
              new Metadata(),
              (served, headers) -> {
                served.request(1);
                return handler;
              });
      context.detach(before);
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
