package io.cornerstone.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.StatusRuntimeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded members with the default budget, in a JVM whose small heap they share with others. */
class SharedHeapIT {
  @TempDir Path root;

  @Test
  void aMemberReportsItsStopAfterTheApplicationHasFilledTheHeap() throws Exception {
    assertThat(run(FillsTheHeap.class, "-Xmx48m")).contains("stopped, leader: false, reopened: 1");
  }

  @Test
  @Tag("long")
  void anInstanceAndItsClientWorkAgainAfterTheApplicationHasFilledTheHeap() throws Exception {
    assertThat(run(InstanceInAFullHeap.class, "-Xmx64m")).contains("keys: 1, lease: Active");
  }

  @Test
  void threeMembersRaiseNoSpaceBeforeTheHeapIsFull() throws Exception {
    assertThat(run(ThreeMembers.class, "-Xmx128m"))
        .contains("database space exceeded, stopped: 0")
        .doesNotContain("OutOfMemoryError");
  }

  @Test
  @Tag("long")
  void aMemberKeepsItsRoomForKeysWhenAnotherStarts() throws Exception {
    assertThat(run(SecondMember.class, "-Xmx64m")).contains("keys: 101");
  }

  @Test
  void theHistoryOfAnotherServerRaisesNoAlarm() throws Exception {
    assertThat(run(BesideHistory.class, "-Xmx64m")).contains("keys: 50");
  }

  private String run(Class<?> program, String heap) throws Exception {
    final Path output = root.resolve("output");
    final Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                heap,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                root.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      process.waitFor(90, TimeUnit.SECONDS);
      return Files.readString(output, UTF_8);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  static final class FillsTheHeap {
    private static final long LEAK_NANOS = Duration.ofSeconds(1).toNanos();
    private static Object[] leak = {};

    private FillsTheHeap() {}

    public static void main(String[] arguments) {
      try (Cluster cluster = Cluster.start(Path.of(arguments[0]), 1, config -> config)) {
        final EmbeddedServer member = cluster.member(0);
        cluster.client(0).put("k", "v");
        cluster.disconnect(0);
        // The stub runs on gRPC's shared threads. A full heap would end them for the next stub too.
        Waits.until("the end of gRPC's threads", () -> !hasSharedThreads());
        while (member.isLeader()) {
          leakForAWhile();
        }
        Waits.until("the stop", () -> member.stopped().isCompletedExceptionally());
        final boolean isLeader = member.isLeader();
        cluster.close(0);
        cluster.launch(0);
        cluster.awaitReady(0);
        final long keys = cluster.client(0).countHere("k");
        System.out.println("stopped, leader: " + isLeader + ", reopened: " + keys);
      }
    }

    private static boolean hasSharedThreads() {
      return Thread.getAllStackTraces().keySet().stream()
          .anyMatch(thread -> thread.getName().startsWith("grpc-default-worker"));
    }

    /** Takes each byte that becomes free, for many ticks of the member. */
    private static void leakForAWhile() {
      final Object[] none = leak;
      LockSupport.parkNanos(1); // Links the call while that is possible.
      fill(1 << 16);
      final long start = System.nanoTime();
      do {
        fill(1);
        LockSupport.parkNanos(LEAK_NANOS / 20);
      } while (System.nanoTime() - start < LEAK_NANOS);
      leak = none;
    }

    private static void fill(int largest) {
      for (int size = largest; size > 0; size /= 16) {
        try {
          while (true) {
            final Object[] more = new Object[size];
            more[0] = leak;
            leak = more;
          }
        } catch (OutOfMemoryError e) {
          // Smaller pieces may still fit.
        }
      }
    }
  }

  static final class InstanceInAFullHeap {
    private static final Duration TTL = Duration.ofSeconds(3);

    private InstanceInAFullHeap() {}

    public static void main(String[] arguments) throws InterruptedException {
      final JoinConfig join = JoinConfig.of("127.0.0.1:" + FreePorts.one()).withVoters(1);
      try (ClusterInstance instance = ClusterInstance.start(join);
          Client client = instance.newClient()) {
        instance.ready().join();
        client.kv().put("k", "v").join();
        var _ = client.leases().grantAndKeepAlive(TTL).join();
        for (int i = Integer.getInteger("seconds", 3); i > 0; i--) {
          FillsTheHeap.leakForAWhile();
        }
        Waits.until(
            "a write",
            () -> client.kv().put("other", "v").handle((put, failure) -> failure == null).join());
        Waits.until("readiness", instance::isReady);
        final KeepAlive second = client.leases().grantAndKeepAlive(TTL).join();
        Thread.sleep(2 * TTL.toMillis()); // Only renewals can keep the lease for that long.
        final long keys = client.kv().get("k").join().count();
        System.out.println("keys: " + keys + ", lease: " + second.state());
      }
    }
  }

  /** The keys of the first fill half of what it may hold alone. */
  static final class SecondMember {
    private SecondMember() {}

    public static void main(String[] arguments) {
      final Path root = Path.of(arguments[0]);
      try (Cluster first = Cluster.start(root.resolve("first"), 1, config -> config)) {
        for (int i = 0; i < 100; i++) {
          first.client(0).put("k".repeat(100_000) + i, "");
        }
        try (Cluster second = Cluster.start(root.resolve("second"), 1, config -> config)) {
          second.client(0).put("k", "");
          first.client(0).put("k", "");
          System.out.println("keys: " + first.client(0).countHere("k"));
        }
      }
    }
  }

  /** The first server is idle, and its history takes nine tenths of what both may hold. */
  static final class BesideHistory {
    private static final String LONG_KEY = "k".repeat(100_000);

    private BesideHistory() {}

    public static void main(String[] arguments) {
      final Path root = Path.of(arguments[0]);
      final long fitting = MemoryBudget.ofHeap().indexBytes() / LONG_KEY.length();
      try (Cluster first = Cluster.start(root.resolve("first"), 1, config -> config);
          Cluster second = Cluster.start(root.resolve("second"), 1, config -> config)) {
        for (int i = 0; i < fitting * 9 / 10; i++) {
          first.client(0).put(LONG_KEY + i, "");
          first.client(0).delete(LONG_KEY + i);
        }
        for (int i = 0; i < 50; i++) {
          FullStoreIT.put(second.client(0), LONG_KEY + i, "");
        }
        System.out.println("keys: " + second.client(0).countHere("k"));
      }
    }
  }

  static final class ThreeMembers {
    private ThreeMembers() {}

    public static void main(String[] arguments) {
      final RaftConfig patient =
          RaftConfig.DEFAULT.withTiming(Duration.ofMillis(50), Duration.ofSeconds(2));
      try (Cluster cluster =
          Cluster.start(Path.of(arguments[0]), 3, config -> config.withRaft(patient))) {
        try {
          for (int i = 0; ; i++) {
            cluster.client(0).put("k".repeat(100_000) + i, "");
          }
        } catch (StatusRuntimeException e) {
          int stopped = 0;
          for (int i = 0; i < 3; i++) {
            stopped += cluster.member(i).stopped().isDone() ? 1 : 0;
          }
          System.out.println(e.getMessage() + ", stopped: " + stopped);
        }
      }
    }
  }
}
