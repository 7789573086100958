package io.cornerstone.server.rpc.budget;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReceivedPropertyTest {
  private final MethodDescriptor.Marshaller<Received<TxnRequest>> marshaller =
      Received.marshaller(TxnRequest.parser());

  /** A request in the log that cannot be parsed would stop every member. */
  @Test
  void anAcceptedRequestIsTheSameWhenItIsApplied() throws IOException {
    ByteString key = ByteString.copyFromUtf8("k");
    TxnRequest valid =
        TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(key).setVersion(300))
            .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key)))
            .build();
    SplittableRandom random = new SplittableRandom(Long.getLong("cornerstone.seed", 1));
    int accepted = 0;
    for (int i = 0; i < 5000; i++) {
      byte[] bytes = valid.toByteArray();
      for (int changes = random.nextInt(1, 3); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        Received<TxnRequest> request = marshaller.parse(new ByteArrayInputStream(bytes));
        ByteString entry = new Command(1, CommandKind.TXN, Identity.NONE, request.bytes()).encode();
        assertThat(TxnRequest.parseFrom(Command.decode(entry).payload()))
            .isEqualTo(request.message());
        accepted++;
      } catch (StatusRuntimeException e) {
        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INTERNAL);
      }
    }
    assertThat(accepted).isBetween(500, 4500);
  }
}
