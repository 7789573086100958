package io.cornerstone.it.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Code of the user that could block must not run on the thread of the timers. */
@Isolated
@Timeout(120)
final class TimerThreadIT {
  private static final String TIMER = "cornerstone-timer";

  private final TestCluster cluster = TestCluster.start(1);
  private final Client client = cluster.newClient();
  private final Coordinator coordinator = Coordinator.of(client);
  private final CompletableFuture<String> threadOfUserCode = new CompletableFuture<>();
  private final CountDownLatch finished = new CountDownLatch(1);

  @AfterEach
  void close() {
    finished.countDown();
    coordinator.close();
    client.close();
    cluster.close();
  }

  /** An interrupt closes the channel, and so its stream, on the interrupting thread. */
  @Test
  void streamOfInterruptedWorkIsClosedElsewhere() throws Exception {
    Hold hold = shortHold();
    assertThatThrownBy(() -> hold.call(this::download)).isInstanceOf(HoldLostException.class);
    assertThat(threadOfUserCode.get()).isNotEqualTo(TIMER);
  }

  /** There the interrupt has a timer of its own, which ends the wait for a stop action. */
  @Test
  void streamOfAVirtualThreadIsClosedElsewhere() throws Exception {
    Hold hold = shortHold();
    Callable<Integer> work =
        () -> {
          var _ = CurrentWork.onStop(() -> Latches.await(finished));
          return download();
        };
    FutureTask<Integer> call = new FutureTask<>(() -> hold.call(work));
    Thread.startVirtualThread(call);
    assertThatThrownBy(call::get).hasCauseInstanceOf(HoldLostException.class);
    assertThat(threadOfUserCode.get()).isNotEqualTo(TIMER);
  }

  @Test
  void holdOfTheUserIsAskedElsewhere() throws Exception {
    Hold real = shortHold();
    Thread caller = Thread.currentThread();
    InvocationHandler decorator =
        (proxy, method, arguments) -> {
          if (!caller.equals(Thread.currentThread())) {
            noteThread();
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : method.invoke(real, arguments);
        };
    Hold hold =
        (Hold)
            Proxy.newProxyInstance(
                Hold.class.getClassLoader(), new Class<?>[] {Hold.class}, decorator);
    assertThatThrownBy(() -> hold.call(this::download)).isInstanceOf(HoldLostException.class);
    assertThat(threadOfUserCode.get()).isNotEqualTo(TIMER);
  }

  /** The log may be the very thing that blocks the callbacks. */
  @Test
  void blockedCallbacksAreLoggedElsewhere() throws Exception {
    PrintStream before = System.err;
    System.setErr(
        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
          @Override
          public void write(byte[] bytes, int offset, int length) {
            if (new String(bytes, offset, length, UTF_8).contains("callbacks are blocked")) {
              noteThread();
            }
          }
        });
    try {
      for (int i = 0; i < 300; i++) {
        client.callbackExecutor().execute(() -> Latches.await(finished));
      }
      assertThat(threadOfUserCode.get()).isNotEqualTo(TIMER);
    } finally {
      System.setErr(before);
    }
  }

  private Hold shortHold() throws Exception {
    QueueOptions options = QueueOptions.DEFAULT.withVisibilityTimeout(Duration.ofSeconds(2));
    var queue = coordinator.queue("queue", Codec.UTF8, options).async();
    queue.put("item").get();
    return queue.take().get();
  }

  /** Reads from a stream that has no data until it is closed. */
  private int download() throws Exception {
    CompletableFuture<Integer> end = new CompletableFuture<>();
    InputStream stream =
        new InputStream() {
          @Override
          public int read() {
            return end.join();
          }

          @Override
          public int read(byte[] bytes, int offset, int length) {
            return read();
          }

          @Override
          public void close() {
            noteThread();
            end.complete(-1);
          }
        };
    return Channels.newChannel(stream).read(ByteBuffer.allocate(1));
  }

  private void noteThread() {
    threadOfUserCode.complete(Thread.currentThread().getName());
  }
}
