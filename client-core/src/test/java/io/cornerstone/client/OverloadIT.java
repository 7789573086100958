package io.cornerstone.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.client.internal.local.LocalPort;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
  void aSmallWriteDoesNotWaitForARefusedLoad() throws InterruptedException {
    CountDownLatch repeated = new CountDownLatch(51);
    member.onPut =
        (request, answer) -> {
          if (request.getValue().isEmpty()) {
            FakeEtcd.answer(request, answer);
          } else {
            refuse(answer);
            repeated.countDown();
          }
        };
    List<? extends CompletableFuture<?>> load =
        IntStream.range(0, 50).mapToObj(i -> client.kv().put("load", "large")).toList();
    repeated.await();

    client.kv().withTimeout(Duration.ofSeconds(10)).put("lock", "").join();

    assertThat(load).noneMatch(CompletableFuture::isDone);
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
    CountDownLatch refused = new CountDownLatch(1);
    member.onPut =
        (request, answer) -> {
          refuse(answer);
          refused.countDown();
        };
    Duration pause = Duration.ofMinutes(10);
    CompletableFuture<?> put;
    try (Client patient =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(List.of(member.endpoint()))
                .withCallTimeout(pause)
                .withBackoff(pause, pause))) {
      put = patient.kv().put("k", "");
      refused.await();
      patient.kv().get("after the refusal").join();
    }

    assertThat(failure(put).code()).isEqualTo(StatusCode.CANCELLED);
  }

  @Test
  void aWriteStaysAtALocalMemberThatIsBrieflyBusy() {
    try (Client beside = besideMemberThatRefuses(put -> put <= 2, true, member)) {
      beside.kv().withTimeout(Duration.ofSeconds(50)).put("k", "").join();
    }
    assertThat(member.puts).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachWriteTriesAllVotersIfItsFirstChoiceStaysBusy(boolean isLocalReady) {
    try (FakeEtcd busy = new FakeEtcd();
        Client beside = besideMemberThatRefuses(put -> true, isLocalReady, busy, member)) {
      busy.onPut = (request, answer) -> refuse(answer);
      Stream.generate(() -> beside.kv().withTimeout(Duration.ofSeconds(16)).put("k", ""))
          .limit(200)
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertThat(member.puts).hasValue(200);
  }

  @Test
  void aWriteReturnsToTheLocalMemberIfTheOthersAreBusyToo() {
    member.onPut = (request, answer) -> refuse(answer);
    try (Client beside = besideMemberThatRefuses(put -> member.puts.get() == 0, true, member)) {
      beside.kv().withTimeout(Duration.ofSeconds(12)).put("k", "").join();
    }
    assertThat(member.puts).hasValue(1);
  }

  /** Returns the client of a member in this JVM. */
  private static Client besideMemberThatRefuses(
      IntPredicate isRefused, boolean isReady, FakeEtcd... otherVoters) {
    AtomicInteger puts = new AtomicInteger();
    KVGrpc.KVImplBase kv =
        new KVGrpc.KVImplBase() {
          @Override
          public void put(PutRequest request, StreamObserver<PutResponse> answer) {
            if (isRefused.test(puts.incrementAndGet())) {
              refuse(answer);
            } else {
              FakeEtcd.answer(request, answer);
            }
          }
        };
    ServerStreamTracer.Factory untraced =
        new ServerStreamTracer.Factory() {
          @Override
          public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new ServerStreamTracer() {};
          }
        };
    LocalPort port = new LocalPort(kv.bindService()::getMethod, untraced, 1 << 20);
    port.open(() -> isReady);
    return GrpcClient.start(
        ClientConfig.DEFAULT,
        new LocalMember() {
          @Override
          public LocalPort port() {
            return port;
          }

          @Override
          public List<String> others() {
            return Stream.of(otherVoters).map(FakeEtcd::endpoint).toList();
          }
        });
  }

  private static EtcdException failure(CompletableFuture<?> call) {
    return (EtcdException) requireNonNull(catchThrowable(call::join).getCause());
  }

  private static void refuse(StreamObserver<?> answer) {
    answer.onError(FakeEtcd.status(EtcdError.REQUEST_TOO_MANY_REQUESTS).asRuntimeException());
  }
}
