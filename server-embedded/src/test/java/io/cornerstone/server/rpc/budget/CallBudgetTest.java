package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import org.junit.jupiter.api.Test;

class CallBudgetTest {
  private final MemoryBudget memory = new MemoryBudget(MemoryBudget.BYTES_MIN);
  private final ClientMemory clients = memory.clients();
  private final CallBudget budget = new CallBudget(memory);

  @Test
  void aCallCountsUntilItsFirstEnd() {
    ServerCall.Listener<?> put = start(call(KVGrpc.getPutMethod()));
    assertThat(clients.heldBytes()).isEqualTo(CallBudget.CALL_BYTES);
    put.onCancel();
    put.onComplete();
    assertThat(clients.heldBytes()).isZero();
  }

  @Test
  void aCallWhoseStartFailsHoldsNothing() {
    assertThatIllegalStateException()
        .isThrownBy(() ->
            budget.interceptCall(
                call(KVGrpc.getPutMethod()),
                new Metadata(),
                (call, headers) -> {
                  throw new IllegalStateException();
                }));
    assertThat(clients.heldBytes()).isZero();
  }

  @Test
  void waitsForALockLeaveRoomForRequests() {
    clients.reserve(ClientMemory.Use.STREAM, clients.bytesMax(ClientMemory.Use.STREAM));
    RecordedCall<?, ?> lock = call(LockGrpc.getLockMethod());
    RecordedCall<?, ?> unlock = call(LockGrpc.getUnlockMethod());
    start(lock);
    start(unlock);
    assertThat(lock.status).asString().contains("too many streams");
    assertThat(unlock.status).isNull();
  }

  private static <Q, R> RecordedCall<Q, R> call(MethodDescriptor<Q, R> method) {
    return new RecordedCall<>(method, new ClientSocket(connect(), 1));
  }

  private <Q, R> ServerCall.Listener<Q> start(RecordedCall<Q, R> call) {
    return budget.interceptCall(
        call, new Metadata(), (served, headers) -> new ServerCall.Listener<>() {});
  }
}
