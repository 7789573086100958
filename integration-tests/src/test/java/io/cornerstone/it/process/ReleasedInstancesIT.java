package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.testkit.cluster.TestPorts;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An instance of the release forms a cluster with today's instances. */
class ReleasedInstancesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @Test
  void formsAClusterAndVotesInIt(@TempDir Path dir) {
    List<String> addresses = TestPorts.some(4).stream().map(port -> "127.0.0.1:" + port).toList();
    JoinConfig join = JoinConfig.of(addresses.subList(0, 3).toArray(String[]::new));
    String url = "http://" + addresses.get(3);
    List<String> flags =
        List.of(
            "--join=" + String.join(",", join.addresses()),
            "--listen-peer-urls=http://" + addresses.get(2),
            "--listen-client-urls=" + url,
            "--data-dir=" + dir);
    try (RunningCommand released =
            RunningCommand.start(Released.orSkip().with(flags), Map.of(), "");
        ClusterInstance first = ClusterInstance.start(join);
        ClusterInstance second = ClusterInstance.start(join);
        Client client = first.newClient()) {
      first.ready().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
      Until.holds("the second instance is ready", PATIENCE, second::isReady, released::output);

      second.kill(); // Each write now needs both versions.
      try (WritingClient writer = WritingClient.start("k/", List.of(URI.create(url)))) {
        writer.awaitMore(10, PATIENCE);
        String last = writer.acknowledged().lastKey();
        assertThat(client.kv().get(last).join().first()).isPresent();
      }
      first.kill();
    }
  }
}
