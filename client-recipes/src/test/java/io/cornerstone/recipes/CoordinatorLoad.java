package io.cornerstone.recipes;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import jdk.jfr.Recording;

/** The child process of {@link CoordinatorScaleIT}. It prints what it has observed. */
final class CoordinatorLoad {
  static final int THREADS = 10_000;
  static final String PINNED = "jdk.VirtualThreadPinned";
  private static final Duration WAIT = Duration.ofMinutes(3);
  private static final int KINDS = 13;
  private static final int NAMES = 24;
  private static final int NAME_BYTES = 32 * 1024;

  /** Half of what one kind of recipe would take if it kept its names. */
  private static final long GROWTH_BYTES_MAX = NAMES * NAME_BYTES / 2;

  private final Coordinator coordinator;

  /** Blocks in a class initializer, which pins. It shows that the recording sees such events. */
  static final class Control {
    static {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }

    private Control() {}
  }

  private CoordinatorLoad(Coordinator coordinator) {
    this.coordinator = coordinator;
  }

  /** Takes an endpoint, and the file for the recording of the virtual threads. */
  public static void main(String[] arguments) throws Exception {
    ClientConfig config =
        ClientConfig.DEFAULT.withEndpoints(List.of(arguments[0])).withCallTimeout(WAIT);
    try (Coordinator coordinator =
        Coordinator.connect(config, CoordinatorOptions.DEFAULT.withSessionTtl(WAIT))) {
      CoordinatorLoad load = new CoordinatorLoad(coordinator);
      load.useManyNames();
      load.recordVirtualThreads(Path.of(arguments[1]));
    }
  }

  private void useManyNames() throws Exception {
    useLongNames(0, 4); // Loads classes and fills the pools of buffers.
    long before = heapBytes();
    useLongNames(4, 4 + NAMES);
    long start = System.nanoTime();
    long growth = heapBytes() - before;
    while (growth > GROWTH_BYTES_MAX && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(30)) {
      for (int kind = 0; kind < KINDS; kind++) {
        use(kind, "short"); // Lookups remove what the collector has found.
      }
      growth = heapBytes() - before;
    }
    System.out.println(growth > GROWTH_BYTES_MAX ? "heap grew by " + growth : "heap is steady");
  }

  private void useLongNames(int from, int until) throws Exception {
    for (int i = from * KINDS; i < until * KINDS; i++) {
      use(i % KINDS, i + "n".repeat(NAME_BYTES));
    }
  }

  private static long heapBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private void use(int kind, String suffix) throws Exception {
    String name = kind + "-" + suffix;
    switch (kind) {
      case 0 -> coordinator.lock(name).run(WAIT, hold -> hold.write(Op.put("last", "done")));
      case 1 -> coordinator.readWriteLock(name).read().run(WAIT, hold -> {});
      case 2 -> coordinator.readWriteLock(name).write().run(WAIT, hold -> {});
      case 3 -> coordinator.semaphore(name, 3).taking(2).run(WAIT, hold -> {});
      case 4 -> coordinator.config(name, Codec.UTF8, "none").onChange(value -> {}).close();
      case 5 -> coordinator.service(name, Codec.UTF8).register("a:1").close();
      case 6 -> coordinator.group(name).join(Bytes.EMPTY).close();
      case 7 -> coordinator.queue(name, Codec.UTF8).put("item");
      case 8 -> coordinator.topic(name, Codec.UTF8).onMessage(message -> {}).close();
      case 9 -> coordinator.counter(name).increment();
      case 10 -> coordinator.ephemeralKey(name, Codec.UTF8, "up").close();
      case 11 -> coordinator.barrier(name).await(WAIT);
      default -> {
        CoordinatedDoubleBarrier alone = coordinator.doubleBarrier(name, 1);
        alone.enter(WAIT);
        alone.leave(WAIT);
      }
    }
  }

  private void recordVirtualThreads(Path file) throws Exception {
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try (Recording recording = new Recording()) {
      recording.enable(PINNED).withThreshold(Duration.ZERO).withStackTrace();
      recording.start();
      threads.submit(Control::new).get();
      System.out.println("finished threads: " + runTogether(threads));
      recording.dump(file);
    }
  }

  /** All threads are alive together. Each waits for a lock, and then uses the cluster. */
  private int runTogether(ExecutorService threads) throws Exception {
    CountDownLatch started = new CountDownLatch(THREADS);
    Lock taken = coordinator.lock("taken").asLock();
    List<Future<Boolean>> results = new ArrayList<>();
    taken.lock();
    try {
      for (int i = 0; i < THREADS; i++) {
        int index = i;
        results.add(
            threads.submit(() -> {
              started.countDown();
              started.await();
              return !taken.tryLock(1, TimeUnit.MILLISECONDS) && useCluster(index);
            }));
      }
      int finished = 0;
      for (Future<Boolean> result : results) {
        finished += result.get() ? 1 : 0;
      }
      return finished;
    } finally {
      taken.unlock();
    }
  }

  /** Most threads only read, which keeps the test short. */
  private boolean useCluster(int index) throws Exception {
    if (index < 20 * KINDS) {
      use(index % KINDS, index % KINDS < 4 ? "contended" : "own" + index);
      return true;
    }
    return coordinator.counter("unused").get() == 0;
  }
}
