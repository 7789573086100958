package io.cornerstone.client.internal.retry;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.ProclaimRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tells a request that is too large from a response that is too large. */
class SizeFailureTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("key");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
  private static final DeleteRangeRequest DELETE =
      DeleteRangeRequest.newBuilder().setKey(KEY).build();
  private static final RangeRequest GET = RangeRequest.newBuilder().setKey(KEY).build();

  private static final List<MessageLite> WITHOUT_DATA =
      List.of(
          PUT,
          DELETE,
          ProclaimRequest.newBuilder().setValue(KEY).build(),
          nested(op().setRequestPut(PUT)),
          nested(op().setRequestDeleteRange(DELETE)),
          nested(op().setRequestRange(GET.toBuilder().setCountOnly(true))));

  private static final List<MessageLite> WITH_DATA =
      List.of(
          GET,
          PUT.toBuilder().setPrevKv(true).build(),
          DELETE.toBuilder().setPrevKv(true).build(),
          nested(op().setRequestPut(PUT.toBuilder().setPrevKv(true))),
          nested(op().setRequestDeleteRange(DELETE.toBuilder().setPrevKv(true))),
          nested(op().setRequestRange(GET.toBuilder().setKeysOnly(true))));

  static List<String> words() {
    return List.of(
        "gRPC message exceeds maximum size 2: %d",
        "grpc: received message larger than max (%d vs. 2)",
        "trying to send message larger than max (%d vs. 2)");
  }

  @ParameterizedTest
  @MethodSource("words")
  void theSizeOfTheRequestIsARefusal(String words) {
    for (List<MessageLite> requests : List.of(WITHOUT_DATA, WITH_DATA)) {
      requests.forEach(one -> assertOfRequest(words.formatted(one.getSerializedSize()), one));
    }
  }

  @ParameterizedTest
  @MethodSource("words")
  void anotherSizeIsARefusalOnlyIfNoResponseCanHaveIt(String words) {
    WITHOUT_DATA.forEach(one -> assertOfRequest(words.formatted(1000), one));
    WITHOUT_DATA.forEach(one -> assertOfResponse(words.formatted(46), one));
    WITH_DATA.forEach(one -> assertOfResponse(words.formatted(Integer.MAX_VALUE), one));
  }

  @ParameterizedTest
  @MethodSource("words")
  void theLargestResponseWithoutDataIsNoRefusal(String words) {
    ResponseHeader.Builder header =
        ResponseHeader.newBuilder()
            .setClusterId(-1)
            .setMemberId(-1)
            .setRevision(-1)
            .setRaftTerm(-1);
    TxnRequest.Builder request = TxnRequest.newBuilder();
    TxnResponse.Builder response = TxnResponse.newBuilder().setHeader(header).setSucceeded(true);
    for (int i = 0; i < 1000; i++) {
      request.addFailure(op().setRequestDeleteRange(DELETE));
      response
          .addResponsesBuilder()
          .setResponseDeleteRange(
              DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(-1));
    }
    int bytes = response.build().getSerializedSize();

    assertOfResponse(words.formatted(bytes), request.build());
    assertOfRequest(words.formatted(2 * bytes), request.build());
  }

  @Test
  void theWordsForAResponseAreNoRefusalWhateverTheirSize() {
    for (int bytes : List.of(PUT.getSerializedSize(), 1000)) {
      assertOfResponse("grpc: trying to send message larger than max (" + bytes + " vs. 2)", PUT);
      assertOfResponse(
          "grpc-proxy: the request was executed, but its response exceeds the 2 bytes of"
              + " --max-recv-bytes: gRPC message exceeds maximum size 2: "
              + bytes,
          PUT);
    }
  }

  @Test
  void aRefusalAfterAnAttemptOfUnknownOutcomeIsNoReasonToSendAgain() {
    Failure unknown = Failure.of(true, StatusCode.RESOURCE_EXHAUSTED, "RST_STREAM closed stream");
    Failure refusal = failure(words().get(0).formatted(1000), PUT);

    EtcdException both = unknown.followedBy(refusal).toException(true, 0, "Put");

    assertThat(SizeErrors.isRequestTooLarge(both)).isFalse();
  }

  private static void assertOfRequest(String text, MessageLite request) {
    assertKind(failure(text, request), true);
  }

  private static void assertOfResponse(String text, MessageLite request) {
    assertKind(failure(text, request), false);
  }

  private static void assertKind(Failure failure, boolean isOfRequest) {
    assertThat(failure.isResponseTooLarge()).as(failure.text()).isEqualTo(!isOfRequest);
    assertThat(failure.toException(true, 0, "Txn"))
        .isExactlyInstanceOf(isOfRequest ? EtcdException.class : IndeterminateException.class);
    assertThat(SizeErrors.isRequestTooLarge(failure.toException(true, 0, "Txn")))
        .isEqualTo(isOfRequest);
    for (boolean isWrite : List.of(true, false)) {
      EtcdException thrown = failure.toException(isWrite, 0, "Txn");
      assertThat(SizeErrors.isResponseTooLarge(thrown)).isEqualTo(!isOfRequest);
      assertThat(thrown.isTransient()).isFalse();
      assertThat(thrown.error()).isEmpty();
      assertThat(failure.mayRetry(isWrite)).isFalse();
    }
  }

  private static Failure failure(String text, MessageLite request) {
    return Failure.of(true, StatusCode.RESOURCE_EXHAUSTED, text).ofRequest(request);
  }

  /** The operation is in the second branch of an inner transaction. */
  private static TxnRequest nested(RequestOp.Builder op) {
    return TxnRequest.newBuilder()
        .addSuccess(op().setRequestTxn(TxnRequest.newBuilder().addFailure(op)))
        .build();
  }

  private static RequestOp.Builder op() {
    return RequestOp.newBuilder();
  }
}
