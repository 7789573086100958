package io.cornerstone.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.internal.callback.Callbacks;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeStreamResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An answer that exhausts the memory or the stack must fail its call. */
class AnswerErrorIT {
  private static final RangeRequest REQUEST = RangeRequest.getDefaultInstance();

  private final FakeEtcd etcd = new FakeEtcd();
  private final ClientSeams seams = SystemSeams.create();
  private final Callbacks callbacks = new Callbacks(null, SystemSeams::callbackPool);
  private final Transport transport =
      new Transport(ClientConfig.DEFAULT.withEndpoints(List.of(etcd.endpoint())), seams, callbacks);

  @BeforeEach
  void start() {
    transport.start();
  }

  @AfterEach
  void close() {
    transport.close();
    callbacks.close();
    etcd.close();
  }

  @Test
  void failsACall() {
    CallSpec<RangeRequest, ?, String> spec =
        CallSpec.read(KVGrpc.getRangeMethod(), answer -> throwError());
    fails(transport.call(spec, REQUEST, CallTimeout.hard(Duration.ofSeconds(20))));
  }

  @Test
  void failsADownload() {
    etcd.onStream = (request, answers) -> answers.onNext(RangeStreamResponse.getDefaultInstance());
    Transport.Receiver<RangeStreamResponse, String> receiver =
        new Transport.Receiver<>() {
          @Override
          public void onMessage(RangeStreamResponse message) {
            throwError();
          }

          @Override
          public String onEnd() {
            return "";
          }

          @Override
          public void onFailed() {}
        };
    fails(
        transport.receive(
            null, KVGrpc.getRangeStreamMethod(), REQUEST, Duration.ofMinutes(10), receiver));
  }

  private static void fails(CompletableFuture<?> call) {
    assertThat(catchThrowable(() -> call.get(10, TimeUnit.SECONDS)))
        .hasMessageContaining("made up");
  }

  private static String throwError() {
    throw new StackOverflowError("made up");
  }
}
