package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client with two endpoints gets a refusal instead of the result of a write. */
@Timeout(60)
class LargeWriteResultIT {
  private static final String APPLIED =
      "etcdserver: the request was applied at revision 2, but its response exceeds the limit";

  private final List<FakeEtcd> members = List.of(new FakeEtcd(), new FakeEtcd());
  private final Client client =
      Client.connect(
          ClientConfig.DEFAULT.withEndpoints(members.stream().map(FakeEtcd::endpoint).toList()));

  @BeforeEach
  void dropTheResults() {
    refuseDeletes(APPLIED);
  }

  private void refuseDeletes(String error) {
    for (FakeEtcd member : members) {
      member.onDelete =
          (request, answer) ->
              answer.onError(Status.RESOURCE_EXHAUSTED.withDescription(error).asException());
    }
  }

  @AfterEach
  void close() {
    client.close();
    members.forEach(FakeEtcd::close);
  }

  @Test
  void theFirstCallOfTheClientGetsItsResult() {
    answerGets(request -> true);

    assertResult();
  }

  @Test
  void theClusterIsCheckedWithAKeyThatTheWriteHasRead() {
    answerGets(request -> request.getKey().toStringUtf8().equals("k"));

    assertResult();
  }

  @Test
  void aCheckWithoutAnAnswerIsRepeated() {
    AtomicInteger checks = new AtomicInteger();
    answerGets(request -> !isCheck(request) || checks.incrementAndGet() > 1);

    assertResult();
  }

  @Test
  void theResultIsNotReadIfTheClusterOfTheEndpointStaysUnknown() {
    answerGets(request -> !isCheck(request));

    assertThatThrownBy(delete(Duration.ofSeconds(4))::join)
        .hasCauseInstanceOf(IndeterminateException.class)
        .hasMessageContaining(APPLIED);
  }

  @Test
  void theRefusalOfALargeRequestWaitsForNoCheck() {
    refuseDeletes("grpc: received message larger than max (5 vs. 2)"); // The request has 5 bytes.
    AtomicInteger gets = new AtomicInteger();
    answerGets(request -> gets.incrementAndGet() > 0);

    assertThatThrownBy(delete(Duration.ofSeconds(30))::join)
        .hasCauseExactlyInstanceOf(EtcdException.class);
    assertThat(gets).hasValue(0);
  }

  @Test
  void aResponseThatIsTooLargeForAProxyIsNoRefusal() {
    refuseDeletes("grpc: received message larger than max (5000 vs. 2000)");
    answerGets(request -> true);

    assertThatThrownBy(delete(Duration.ofSeconds(30))::join)
        .hasCauseInstanceOf(IndeterminateException.class);
  }

  @Test
  void aReadWhoseRequestIsTooLargeIsNotRepeatedInPages() {
    AtomicInteger gets = new AtomicInteger();
    for (FakeEtcd member : members) {
      member.onGet =
          (request, answer) -> {
            gets.incrementAndGet();
            String text = "gRPC message exceeds maximum size 2: " + request.getSerializedSize();
            answer.onError(Status.RESOURCE_EXHAUSTED.withDescription(text).asException());
          };
    }

    assertThatThrownBy(client.kv().get(KeyRange.prefix("k"))::join)
        .hasCauseExactlyInstanceOf(EtcdException.class);
    assertThat(gets).hasValue(1);
  }

  private static boolean isCheck(RangeRequest request) {
    return request.getCountOnly();
  }

  private void answerGets(Predicate<RangeRequest> isAnswered) {
    RangeResponse.Builder page = RangeResponse.newBuilder().setHeader(FakeEtcd.header(2));
    page.setCount(1).addKvsBuilder().setKey(FakeEtcd.bytes("k")).setValue(FakeEtcd.bytes("old"));
    RangeResponse response = page.build();
    for (FakeEtcd member : members) {
      member.onGet =
          (request, answer) -> {
            if (isAnswered.test(request)) {
              answer.onNext(response);
              answer.onCompleted();
            }
          };
    }
  }

  private void assertResult() {
    assertThat(delete(Duration.ofSeconds(30)).join().prevKvs())
        .extracting(kv -> kv.value().utf8())
        .containsOnly("old");
  }

  private CompletableFuture<DeleteResult> delete(Duration timeout) {
    return client.kv().withTimeout(timeout).delete("k", DeleteOptions.DEFAULT.withPrevKv());
  }
}
