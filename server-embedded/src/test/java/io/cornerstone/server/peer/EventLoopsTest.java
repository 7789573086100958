package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.Waits;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.Slf4JLoggerFactory;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class EventLoopsTest {
  /** The application's own gRPC connections use the same factory. */
  @Test
  void leavesTheLoggerFactoryOfNettyAlone() {
    EventLoops.start("test").close();
    assertThat(InternalLoggerFactory.getDefaultFactory()).isInstanceOf(Slf4JLoggerFactory.class);
  }

  @Test
  void closeLeavesAStalledThreadToEndByItself() throws InterruptedException {
    final EventLoops loops = EventLoops.start("stalled");
    final CompletableFuture<Void> stall = new CompletableFuture<>();
    final BlockingQueue<Thread> stalled = new LinkedBlockingQueue<>();
    loops.onEachThread(() ->
        () -> {
          stalled.add(Thread.currentThread());
          stall.join();
        });
    final Thread thread = stalled.take();
    try {
      loops.close(Duration.ofMillis(1));
      assertThat(thread.isAlive()).isTrue();
    } finally {
      stall.complete(null);
    }
    Waits.until("the end of the thread", () -> !thread.isAlive());
  }
}
