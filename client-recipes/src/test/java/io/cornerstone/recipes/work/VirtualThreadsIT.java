package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Work on virtual threads: its waits block no carrier, and its timeouts need none. */
@WithCluster
@Timeout(180)
class VirtualThreadsIT {
  private static final int TASKS = 24;

  private static Coordinator open(Client client) {
    ThreadFactory threads = Thread.ofVirtual().factory();
    return Coordinator.of(client, CoordinatorOptions.DEFAULT.withThreadFactory(threads));
  }

  @Test
  void workThatWaitsInTheRecipesPinsNoCarrier(Client client, @TempDir Path folder)
      throws Throwable {
    Executable work =
        () -> {
          CountDownLatch handled = new CountDownLatch(2 * TASKS);
          try (Coordinator coordinator = open(client)) {
            coordinator.queue("shared", Codec.UTF8).onItem(TASKS, item -> handled.countDown());
            coordinator.partitions(
                "tenants", TASKS, (partition, hold) -> serve(coordinator, partition, handled));
            handled.await();
          }
        };

    assertThat(waitsDuring(work, folder)).allMatch(VirtualThreadsIT::awaitsClass);
  }

  @Test
  void pinningIsDetected(@TempDir Path folder) throws Throwable {
    FutureTask<?> wait = new FutureTask<>(SlowToInitialize::new);
    Executable work =
        () -> {
          Thread.startVirtualThread(wait);
          wait.get();
        };

    assertThat(waitsDuring(work, folder)).isNotEmpty();
  }

  /** A thread that waits in the initializer of a class is pinned. */
  private static final class SlowToInitialize {
    static {
      LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
    }
  }

  /** The events of virtual threads that were pinned. */
  private static List<RecordedEvent> waitsDuring(Executable work, Path folder) throws Throwable {
    Path file = folder.resolve("pinning.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.VirtualThreadPinned").withoutThreshold().withStackTrace();
      recording.start();
      work.execute();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .filter(event -> event.getEventType().getName().startsWith("jdk."))
        .filter(event -> event.getThread() != null && event.getThread().getBoolean("virtual"))
        .toList();
  }

  private static void serve(Coordinator coordinator, int partition, CountDownLatch handled)
      throws Exception {
    Duration patience = Duration.ofMinutes(2);
    coordinator.once("setup", hold -> {});
    coordinator.lock("report").run(patience, hold -> coordinator.counter("runs").add(1));
    coordinator.semaphore("bank", 2).run(patience, hold -> hold.write());
    coordinator.queue("shared", Codec.UTF8).put("7");
    var own = coordinator.queue("own-" + partition, Codec.UTF8);
    own.put("7");
    own.handleInOrder(item -> handled.countDown());
  }

  /**
   * The JVM itself pins a thread that waits for a class to be loaded or initialized. No other wait
   * for a monitor pins.
   */
  private static boolean awaitsClass(RecordedEvent event) {
    return (event.hasField("pinnedReason")
            && (event.getString("pinnedReason") + event.getString("blockingOperation"))
                .matches(".*(initialization|Contended monitor enter).*"))
        || (event.getStackTrace() != null
            && event.getStackTrace().getFrames().stream()
                .anyMatch(frame -> frame.getMethod().getName().matches("loadClass|<clinit>")));
  }

  @Test
  void aTimeoutReachesWorkThatKeepsAllCarriersBusy(Client client) throws Exception {
    int carriers = Math.min(TASKS, Runtime.getRuntime().availableProcessors());
    Schedule never = Schedule.onDemand();
    JobOptions options = JobOptions.DEFAULT.withTimeout(Duration.ofSeconds(1));
    AtomicInteger stopped = new AtomicInteger();
    try (Coordinator coordinator = open(client)) {
      for (int i = 0; i < carriers; i++) {
        coordinator.schedule("busy-" + i, never, options, run -> spin(stopped)).runNow();
      }

      Eventually.holds(() -> stopped.get() == carriers);
    }
  }

  private static void spin(AtomicInteger stopped) {
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
    stopped.incrementAndGet();
  }
}
