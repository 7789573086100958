package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.testkit.cluster.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Writes the directory {@code refused} of a {@link Fixture}: that of a member that has lost its
 * data, and that its peer has refused. The file {@code peers} has the two URLs from which the ids
 * of the members follow.
 */
final class RefusalFixture {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private RefusalFixture() {}

  static void write(Path fixture, Path scratch) throws IOException {
    List<String> urls = TestPorts.some(4).stream().map(port -> "http://127.0.0.1:" + port).toList();
    try (RunningCommand survivor = start(0, scratch.resolve("survivor"), urls)) {
      try (RunningCommand _ = start(1, scratch.resolve("lost"), urls)) {
        // The second write follows the loser's publication, which the survivor then knows.
        for (String url : List.of(urls.get(3), urls.get(2))) {
          CtlInProcess ctl = new CtlInProcess(url);
          Until.holds(
              "a write",
              PATIENCE,
              () -> ctl.run("", Map.of(), "put", "served", "yes").exitCode() == 0,
              survivor::output);
        }
      }
      try (RunningCommand again = start(1, fixture.resolve("refused"), urls)) {
        assertThat(again.awaitExit(PATIENCE).both()).contains("has already been bootstrapped");
      }
    }
    Files.write(fixture.resolve("peers"), urls.subList(0, 2));
  }

  /** Returns the cluster that the flags of the refused member describe. */
  static InitialCluster cluster(Path fixture, String token) throws IOException {
    List<String> urls = Files.readAllLines(fixture.resolve("peers"));
    return InitialCluster.of(
        "m1", Map.of("m0", List.of(urls.get(0)), "m1", List.of(urls.get(1))), token);
  }

  /** The first two URLs are for peers, and the last two for clients. */
  private static RunningCommand start(int number, Path dataDir, List<String> urls) {
    List<String> flags =
        List.of(
            "--name=m" + number,
            "--data-dir=" + dataDir,
            "--initial-cluster=m0=" + urls.get(0) + ",m1=" + urls.get(1),
            "--listen-peer-urls=" + urls.get(number),
            "--initial-advertise-peer-urls=" + urls.get(number),
            "--listen-client-urls=" + urls.get(number + 2),
            "--advertise-client-urls=" + urls.get(number + 2));
    return RunningCommand.start(Released.orSkip().with(flags), Map.of(), "");
  }
}
