package io.cornerstone.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls to a member that answers "too many requests". */
@Timeout(60)
class OverloadIT {
  private final FakeEtcd member = new FakeEtcd();
  private final Client client =
      Client.connect(
          ClientConfig.DEFAULT
              .withEndpoints(List.of(member.endpoint()))
              .withCallTimeout(Duration.ofSeconds(50)));

  @AfterEach
  void close() {
    client.close();
    member.close();
  }

  @Test
  void eachWriteOfABurstIsAppliedOnce() {
    List<String> applied = new CopyOnWriteArrayList<>();
    member.onPut =
        (request, answer) -> {
          if (member.puts.get() <= 100) {
            refuse(answer);
          } else {
            applied.add(request.getKey().toStringUtf8());
            FakeEtcd.answer(request, answer);
          }
        };
    List<String> keys = IntStream.range(0, 100).mapToObj(i -> "k" + i).toList();

    keys.stream().map(key -> client.kv().put(key, "")).toList().forEach(CompletableFuture::join);

    assertThat(applied).containsExactlyInAnyOrderElementsOf(keys);
  }

  @Test
  void aReadIsRepeatedToo() {
    member.onGet =
        (request, answer) -> {
          if (member.gets.get() <= 2) {
            refuse(answer);
          } else {
            FakeEtcd.answer(request, answer);
          }
        };
    assertThat(client.kv().get("k").join().count()).isEqualTo(1);
  }

  @Test
  void aWriteThatIsRefusedUntilItsDeadlineHasCertainlyNoEffect() {
    client.kv().put("connected", "").join();
    member.onPut = (request, answer) -> refuse(answer);

    EtcdException failure = failure(client.kv().withTimeout(Duration.ofSeconds(1)).put("k", ""));

    assertThat(failure).isExactlyInstanceOf(EtcdException.class);
    assertThat(failure.error()).contains(EtcdError.REQUEST_TOO_MANY_REQUESTS);
    assertThat(failure.isTransient()).isTrue();
    assertThat(member.puts.get()).isLessThan(12);
  }

  @Test
  void closingEndsTheWait() throws InterruptedException {
    CountDownLatch repeated = new CountDownLatch(12);
    member.onPut =
        (request, answer) -> {
          refuse(answer);
          repeated.countDown();
        };
    List<? extends CompletableFuture<?>> puts =
        IntStream.range(0, 10).mapToObj(i -> client.kv().put("k", "")).toList();
    repeated.await();

    client.close();

    assertThat(puts.stream().map(put -> failure(put).code())).contains(StatusCode.CANCELLED);
  }

  private static EtcdException failure(CompletableFuture<?> call) {
    return (EtcdException) requireNonNull(catchThrowable(call::join).getCause());
  }

  private static void refuse(StreamObserver<?> answer) {
    answer.onError(FakeEtcd.status(EtcdError.REQUEST_TOO_MANY_REQUESTS).asRuntimeException());
  }
}
