package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.stub.ServerCalls;
import org.junit.jupiter.api.Test;

/** Responses that are too many, or too large to convert. */
class ResponseSizesTest {
  private static final int SMALL = 30_000;

  private final MemoryBudget memory = new MemoryBudget(MemoryBudget.BYTES_MIN);
  private final LargeResponses responses = new LargeResponses(memory);
  private final EmbeddedChannel stalledChannel = connect();
  private final ClientSocket stalled = new ClientSocket(stalledChannel, 1);
  private final ClientSocket healthy = new ClientSocket(connect(), 1);

  @Test
  void smallResponsesThatPileUpAreLimitedAndDelayNoOtherClient() {
    long sent = 0;
    for (int i = 0; i < 1000; i++) {
      sent += read(stalled, SMALL, false).responses;
    }
    assertThat(sent * SMALL).isBetween(memory.responseBytes() / 4, memory.responseBytes());
    for (int i = 0; i < 1000; i++) {
      assertThat(read(healthy, SMALL, true).responses).isEqualTo(1);
    }
  }

  @Test
  void aConnectionIsClosedBeforeItsWaitingReadsExceedTheBudget() {
    for (int i = 0; i < 2 * memory.responseBytes() / ResponseBudget.CALL_BYTES; i++) {
      read(stalled, 1, false);
    }
    stalledChannel.runPendingTasks();
    assertThat(stalled.channel().isOpen()).isFalse();
  }

  @Test
  void aResponseThatIsTooLargeForJsonIsRefusedWithTheLimit() {
    ClientSocket json = new ClientSocket(connect(), 2);
    RecordedCall<?, ?> refused = read(json, 5 << 20, true);
    assertThat(refused.responses).isZero();
    assertThat(String.valueOf(refused.status))
        .contains("RESOURCE_EXHAUSTED", "was executed", "memory-budget-bytes=", "JSON");
    assertThat(read(json, 3 << 20, true).responses).isEqualTo(1);
  }

  private RecordedCall<?, ?> read(ClientSocket socket, int valueBytes, boolean isAccepted) {
    RangeResponse.Builder response = RangeResponse.newBuilder();
    response.addKvsBuilder().setValue(ByteString.copyFrom(new byte[valueBytes]));
    RecordedCall<RangeRequest, RangeResponse> call =
        new RecordedCall<>(KVGrpc.getRangeMethod(), socket);
    ServerCall.Listener<RangeRequest> listener =
        responses.interceptCall(
            call,
            new Metadata(),
            ServerCalls.asyncUnaryCall((request, observer) -> {
              observer.onNext(response.build());
              observer.onCompleted();
            }));
    listener.onMessage(RangeRequest.getDefaultInstance());
    listener.onHalfClose();
    if (isAccepted) {
      listener.onComplete();
    }
    return call;
  }
}
