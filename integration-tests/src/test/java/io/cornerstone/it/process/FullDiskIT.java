package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills a small file system. The member must stop with one line that names the reason, and have all
 * acknowledged writes after a start with more space. Mounting requires root; the test is skipped
 * without it. In a normal build, {@link ExecutableJarIT} takes its log away instead.
 */
class FullDiskIT {
  private static final int SMALL_MIB = 160;
  private static final int LARGER_MIB = 320;
  private static final int WRITES_MAX = 3_000;
  private static final String VALUE = "v".repeat(128 * 1024);

  @TempDir Path mountPoint;

  @Test
  @Tag("long")
  void stopsOnAFullDiskAndRecoversWithMoreSpace() {
    try (SmallDisk disk = SmallDisk.mountOrSkip(mountPoint, SMALL_MIB)) {
      Path dataDir = mountPoint.resolve("data");
      try (ServerProcess server =
              ServerProcess.start(Target.checkoutJar(), "--data-dir=" + dataDir);
          Wire wire = new Wire(server.clientUrl())) {
        SortedMap<String, String> acknowledged = writeUntilRefused(wire);
        assertThat(acknowledged).as("writes before the disk was full").isNotEmpty();
        assertThat(server.awaitExit()).as("exit code").isNotZero();
        assertThat(server.output().lines().filter(line -> line.contains("member stops")))
            .as("output: %s", server.output())
            .singleElement()
            .asString()
            .containsIgnoringCase("no space left")
            .contains(dataDir.toString());

        disk.resize(LARGER_MIB);
        server.restart();
        // The first channel may still be in its backoff after a refused connection.
        try (Wire again = new Wire(server.clientUrl())) {
          // One key at a time, because all together exceed the member's limit for a response.
          for (String key : acknowledged.keySet()) {
            assertThat(Futures.getUnchecked(again.readLater(key, 30_000)).getKvsList())
                .as(key)
                .map(kv -> kv.getValue().toStringUtf8())
                .containsExactly(VALUE);
          }
          again.put("after", "goes on");
        }
      }
    }
  }

  private static SortedMap<String, String> writeUntilRefused(Wire wire) {
    SortedMap<String, String> acknowledged = new TreeMap<>();
    for (int i = 0; i < WRITES_MAX; i++) {
      String key = "k/%06d".formatted(i);
      try {
        wire.put(key, VALUE);
      } catch (StatusRuntimeException e) {
        return acknowledged;
      }
      acknowledged.put(key, VALUE);
    }
    throw new AssertionError("the disk did not fill up");
  }

  /** A tmpfs with a limited size. */
  private record SmallDisk(Path mountPoint) implements AutoCloseable {
    static SmallDisk mountOrSkip(Path mountPoint, int mib) {
      int exitCode =
          RunningCommand.run(
                  java.util.List.of(
                      "mount",
                      "-t",
                      "tmpfs",
                      "-o",
                      "size=" + mib + "m",
                      "tmpfs",
                      mountPoint.toString()),
                  java.util.Map.of(),
                  "",
                  Duration.ofSeconds(10))
              .exitCode();
      Assumptions.assumeTrue(exitCode == 0, "skipped: no permission to mount a tmpfs");
      return new SmallDisk(mountPoint);
    }

    void resize(int mib) {
      run("mount", "-o", "remount,size=" + mib + "m", mountPoint.toString());
    }

    @Override
    public void close() {
      run("umount", "-l", mountPoint.toString());
    }

    private static void run(String... command) {
      CommandResult result =
          RunningCommand.run(
              java.util.List.of(command), java.util.Map.of(), "", Duration.ofSeconds(10));
      assertThat(result.exitCode()).as("%s", result).isZero();
    }
  }
}
