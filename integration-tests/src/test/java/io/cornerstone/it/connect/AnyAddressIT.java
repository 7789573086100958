package io.cornerstone.it.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.RealEtcd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@link AddressTable} on processes of our server and of etcd. */
@Tag("long")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class AnyAddressIT {
  @ParameterizedTest
  @ValueSource(strings = {"follower", "leader"})
  void onOurServer(String role, @TempDir Path directory) throws Exception {
    check("process:" + Path.of("../bin/cornerstone").toRealPath(), role, directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"follower", "leader"})
  void onEtcd(String role, @TempDir Path directory) throws Exception {
    assumeTrue(RealEtcd.isAvailable(), "etcd and etcdctl are not installed");
    check("etcd", role, directory);
  }

  private static void check(String backend, String role, Path directory) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/strace")), "strace is not installed");
    Path hosts =
        Files.write(
            directory.resolve("hosts"),
            List.of(
                "127.0.0.1 localhost members.test",
                "127.0.0.2 members.test",
                "127.0.0.3 members.test"));
    Path output = directory.resolve("output");
    Process table =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                AddressTable.class.getName(),
                backend,
                role)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      table.waitFor(5, TimeUnit.MINUTES);
    } finally {
      table.descendants().forEach(ProcessHandle::destroyForcibly);
      table.destroyForcibly();
    }
    System.out.println(Files.readString(output));
    assertThat(Files.readAllLines(output))
        .filteredOn(line -> line.startsWith("cell "))
        .hasSize(32)
        .allMatch(line -> line.contains("seen=true"))
        .filteredOn(line -> !mayLoseLeases(backend, role, line))
        .allMatch(line -> line.contains("kept=true served=true"));
  }

  /** A stalled leader of etcd can cost holders and waiters their leases, whatever a client does. */
  private static boolean mayLoseLeases(String backend, String role, String cell) {
    return backend.equals("etcd") && role.equals("leader") && cell.matches("cell (PAUSED|HUNG) .*");
  }
}
