package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.server.EmbeddedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Starts and stops clusters in this JVM; afterwards, threads, open files, ports and directories
 * must be as before. {@code -Dcornerstone.clusters=500} starts more than a build does.
 */
class ClustersLeaveNothingIT {
  private static final int CLUSTERS =
      Integer.getInteger("cornerstone.clusters", Boolean.getBoolean("cornerstone.long") ? 20 : 12);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final TestClusterConfig ONE =
      TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm());
  private static final TestClusterConfig THREE = ONE.withMembers(3).withLinkFaults();
  private static final Path OPEN_FILES = Path.of("/proc/self/fd");

  /** The JVM itself may start a thread or open a file; a leak is at least one per cluster. */
  private static final int TOLERANCE = 8;

  private final Set<Path> directories = new HashSet<>();
  private final List<WeakReference<EmbeddedServer>> clusters = new ArrayList<>();

  private record Usage(int threads, int files) {
    static Usage now() {
      try (Stream<Path> files = Files.list(OPEN_FILES)) {
        return new Usage(Thread.getAllStackTraces().size(), (int) files.count());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    boolean isWithin(Usage before) {
      return threads <= before.threads + TOLERANCE && files <= before.files + TOLERANCE;
    }
  }

  @Test
  void threadsFilesPortsAndDirectoriesAreAsBefore(TestReporter reporter) {
    assumeTrue(Files.isDirectory(OPEN_FILES), "this system does not list open files in /proc");
    final long others = threadsOfMembers(); // The tests of this JVM may share a cluster.
    runClusters(3); // Starts what lives as long as the JVM.
    Polling.await(PATIENCE, "threads of members to end", () -> threadsOfMembers() <= others);
    Usage before = Usage.now();

    runClusters(CLUSTERS);

    List<Usage> seen = new ArrayList<>();
    Polling.await(
        PATIENCE,
        "threads and files to be released, after " + before,
        () -> {
          seen.add(0, Usage.now());
          return threadsOfMembers() <= others && seen.get(0).isWithin(before);
        });
    reporter.publishEntry(
        "%d clusters: before %s, after %s".formatted(CLUSTERS, before, seen.get(0)));
    Polling.await(PATIENCE, "clusters to be released from the heap", this::areReleased);
    assertThat(directories).isNotEmpty().noneMatch(Files::exists);
  }

  /** The last ones may still be on a stack. */
  private boolean areReleased() {
    System.gc();
    return clusters.stream().filter(cluster -> cluster.get() != null).count() <= 2;
  }

  private void runClusters(int count) {
    for (int i = 0; i < count; i++) {
      Set<Integer> ports = new HashSet<>();
      try (TestCluster cluster = TestCluster.start(i % 10 == 0 ? THREE : ONE);
          Client client = cluster.newClient()) {
        clusters.add(new WeakReference<>(cluster.member(0).server()));
        client.kv().withTimeout(PATIENCE).put("a", "b").join();
        cluster.awaitAllApplied();
        if (cluster.members().size() > 1) { // The end of the cluster ends these, too.
          cluster.faults().isolate(cluster.member(0));
          cluster.faults().clients(cluster.member(0)).delay(Duration.ofMillis(1));
          cluster.faults().slow(cluster.member(1));
          cluster.faults().pause(cluster.member(2));
        }
        for (TestMember member : cluster.members()) {
          directories.add(member.dataDir().getParent());
          ports.add(URI.create(member.peerUrl()).getPort());
          ports.add(URI.create(member.ownEndpoint()).getPort());
          ports.add(URI.create(member.endpoint()).getPort());
        }
      }
      // Checked now, since the system may soon give the port of a proxy to another process.
      for (int port : ports) {
        Polling.await(PATIENCE, "port " + port + " to be free", () -> isFree(port));
      }
    }
  }

  private static long threadsOfMembers() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.matches(".*-m[1-3](-.*)?"))
        .count();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
