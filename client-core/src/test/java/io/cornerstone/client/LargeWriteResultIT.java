package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.protocol.RangeResponse;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
          ClientConfig.DEFAULT
              .withEndpoints(members.stream().map(FakeEtcd::endpoint).toList())
              .withConnectTimeout(Duration.ofSeconds(3))
              .withCallTimeout(Duration.ofSeconds(50)));

  @BeforeEach
  void dropTheResults() {
    for (FakeEtcd member : members) {
      member.onDelete =
          (request, answer) ->
              answer.onError(Status.RESOURCE_EXHAUSTED.withDescription(APPLIED).asException());
    }
  }

  @AfterEach
  void close() {
    client.close();
    members.forEach(FakeEtcd::close);
  }

  @Test
  void theFirstCallOfTheClientGetsItsResult() {
    RangeResponse.Builder page = RangeResponse.newBuilder().setHeader(FakeEtcd.header(2));
    page.setCount(1).addKvsBuilder().setKey(FakeEtcd.bytes("k")).setValue(FakeEtcd.bytes("old"));
    for (FakeEtcd member : members) {
      member.onGet =
          (request, answer) -> {
            answer.onNext(page.build());
            answer.onCompleted();
          };
    }

    assertThat(delete().join().prevKvs()).extracting(kv -> kv.value().utf8()).containsOnly("old");
  }

  @Test
  void theResultIsNotReadIfTheClusterOfTheEndpointStaysUnknown() {
    for (FakeEtcd member : members) {
      member.onGet =
          (request, answer) -> {
            if (!request.getCountOnly()) { // The client asks for the cluster with a count.
              FakeEtcd.answer(request, answer);
            }
          };
    }

    assertThatThrownBy(delete()::join)
        .hasCauseInstanceOf(IndeterminateException.class)
        .hasMessageContaining(APPLIED);
  }

  private CompletableFuture<DeleteResult> delete() {
    return client.kv().delete("k", DeleteOptions.DEFAULT.withPrevKv());
  }
}
