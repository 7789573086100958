package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.peer.wire.PeerWelcome;
import io.cornerstone.server.peer.wire.SnapshotPart;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.lang.reflect.Proxy;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerServiceTest {
  private static final long PEER = 2;

  private final AtomicInteger transfers = new AtomicInteger();
  private final ThreadScheduler scheduler = new ThreadScheduler((name, failure) -> {});
  private final PeerService service =
      new PeerService(
          handler(),
          new PeerSeams(
              new SystemClock(),
              scheduler,
              new Random(TestSeeds.vary(1)),
              new PeerMeter() {
                @Override
                public void snapshotReceiving(long from) {
                  transfers.incrementAndGet();
                }

                @Override
                public void snapshotReceived(long from, boolean isStored, long nanos) {
                  transfers.decrementAndGet();
                }
              }),
          from -> {});

  @AfterEach
  void close() {
    scheduler.close();
  }

  /** A call can pass the header check just before the removal of its sender is applied. */
  @Test
  void endsAStreamThatOpensDuringTheRemovalOfItsSender() {
    Answers<PeerWelcome> answers = new Answers<>();
    service.dropRemoved(Set.of(PEER));
    fromPeer(() -> service.exchange(answers));
    assertThat(answers.failure).isNotNull();
    assertThat(Status.fromThrowable(answers.failure).getCode())
        .isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @Test
  void snapshotThatEndsBeforeItsHeaderIsNoLongerInProgress() {
    fromPeer(() -> {
      StreamObserver<SnapshotPart> broken = service.installSnapshot(new Answers<>());
      assertThat(transfers).hasValue(1);
      broken.onError(Status.CANCELLED.asRuntimeException());
    });
    assertThat(transfers).hasValue(0);
  }

  private static void fromPeer(Runnable call) {
    Context.current().withValue(PeerHeaders.FROM, PEER).run(call);
  }

  /** A handler that fails the test if it is called. */
  static PeerHandler handler() {
    return (PeerHandler)
        Proxy.newProxyInstance(
            PeerHandler.class.getClassLoader(),
            new Class<?>[] {PeerHandler.class},
            (proxy, method, arguments) -> {
              throw new AssertionError(method.getName());
            });
  }

  private static final class Answers<T> extends ServerCallStreamObserver<T> {
    private @Nullable Throwable failure;

    @Override
    public void onNext(T answer) {}

    @Override
    public void onError(Throwable end) {
      failure = end;
    }

    @Override
    public void onCompleted() {}

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void disableAutoRequest() {}

    @Override
    public void request(int count) {}

    @Override
    public void setOnCancelHandler(Runnable onCancel) {}

    @Override
    public void setOnReadyHandler(Runnable onReady) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}

    @Override
    public void disableAutoInboundFlowControl() {}
  }
}
