package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.advanceSeconds;
import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read that has waited for room and runs a second time, and calls that are cancelled. */
class LargeResponsesTest {
  private static final int ALL = 100_000;

  private final ResponseBudget budget = new ResponseBudget(() -> ALL);
  private final EmbeddedChannel client = connect();
  private final Queue<StreamObserver<RangeResponse>> reads = new ArrayDeque<>();
  private final Context.CancellableContext context = Context.ROOT.withCancellation();
  private final RecordedCall<RangeRequest, RangeResponse> call =
      new RecordedCall<>(KVGrpc.getRangeMethod(), new ClientSocket(client, 1));

  @BeforeEach
  void waitForRoom() {
    context.run(this::readWhileTheBudgetIsFull);
  }

  private void readWhileTheBudgetIsFull() {
    ResponseBudget.Claim other = budget.open(connect(), true);
    assertThat(other.reserveOrClose(ALL)).isTrue();
    start(call, RangeRequest.getDefaultInstance(), reads);
    answer(ALL);
    other.end();
    client.runPendingTasks();
  }

  @Test
  void timeOfTheServerDoesNotCountAgainstTheClient() {
    advanceSeconds(client, 100);
    answer(ALL);
    advanceSeconds(client, ResponseBudget.GRACE_SECONDS);

    assertThat(client.isOpen()).isTrue();
    assertThat(call.responses).isEqualTo(1);
  }

  @Test
  void unreadResponseBecomesOverdueEvenIfItHasShrunk() {
    answer(1);
    advanceSeconds(client, ResponseBudget.GRACE_SECONDS + 1);

    assertThat(client.isOpen()).isFalse();
  }

  @Test
  void aCancelledCallKeepsItsRoomUntilTheLoopHasRunItsTasks() {
    answer(ALL);

    context.cancel(null);

    assertThat(hasRoom()).isFalse();
    client.runPendingTasks();
    assertThat(hasRoom()).isTrue();
  }

  @Test
  void aCallThatHasGivenUpItsRoomGetsNoResponse() {
    context.cancel(null);
    client.runPendingTasks();

    answer(ALL);

    assertThat(call.responses).isZero();
  }

  @Test
  void aCancelledWriteGetsNoLargeResponse() {
    assertThat(answerCancelledWrite().responses).isZero();
  }

  @Test
  void aCancelledWriteDoesNotCloseItsConnectionUnderOverload() {
    assertThat(budget.open(connect(), true).reserveOrClose(2 * ALL)).isTrue();

    answerCancelledWrite();

    client.runPendingTasks();
    assertThat(client.isOpen()).isTrue();
  }

  private RecordedCall<PutRequest, PutResponse> answerCancelledWrite() {
    RecordedCall<PutRequest, PutResponse> write =
        new RecordedCall<>(KVGrpc.getPutMethod(), new ClientSocket(client, 1));
    Queue<StreamObserver<PutResponse>> writes = new ArrayDeque<>();
    Context.CancellableContext own = Context.ROOT.withCancellation();
    own.run(() -> start(write, PutRequest.getDefaultInstance(), writes));
    own.cancel(null);
    PutResponse.Builder response = PutResponse.newBuilder();
    response.getPrevKvBuilder().setValue(ByteString.copyFrom(new byte[ALL]));
    writes.remove().onNext(response.build());
    return write;
  }

  private <Q, R> void start(ServerCall<Q, R> started, Q request, Queue<StreamObserver<R>> open) {
    ServerCall.Listener<Q> listener =
        new LargeResponses(budget, MemoryBudget.ofHeap())
            .interceptCall(
                started,
                new Metadata(),
                ServerCalls.asyncUnaryCall((received, observer) -> open.add(observer)));
    listener.onMessage(request);
    listener.onHalfClose();
  }

  private boolean hasRoom() {
    ResponseBudget.Claim probe = budget.open(connect(), true);
    boolean hasRoom = probe.reserveOrWait(1, () -> {});
    probe.end();
    return hasRoom;
  }

  private void answer(int valueBytes) {
    RangeResponse.Builder response = RangeResponse.newBuilder();
    response.addKvsBuilder().setValue(ByteString.copyFrom(new byte[valueBytes]));
    StreamObserver<RangeResponse> read = reads.remove();
    read.onNext(response.build());
    read.onCompleted();
  }
}
