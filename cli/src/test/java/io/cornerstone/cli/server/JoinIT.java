package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.FreePorts;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes of the program with {@code --join}: one voter, and one on standby. */
class JoinIT {
  private static final String SECRET = "the-secret-of-this-test";

  @TempDir private Path directory;
  private final List<Integer> peerPorts = FreePorts.some(2);
  private final List<Integer> healthPorts = FreePorts.some(2);
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void readinessWaitsForTheClusterAndOutlastsAShutdown() throws Exception {
    Files.writeString(directory.resolve("secret"), SECRET + "\n");
    start(0, Map.of("ETCD_JOIN_SECRET", SECRET));
    await(0, "/livez", 200);
    assertThat(status(0, "/readyz")).isEqualTo(503);

    start(1, Map.of("ETCD_JOIN_SECRET_FILE", directory.resolve("secret").toString()));
    await(0, "/readyz", 200);
    await(1, "/readyz", 200);
    int voter = status(0, "/readyz/instance") == 200 ? 0 : 1;
    processes.get(voter).destroy();

    assertThat(processes.get(voter).onExit().get(2, TimeUnit.MINUTES).exitValue()).isZero();
    await(1 - voter, "/readyz/linearizable_read", 200);
    await(1 - voter, "/readyz", 200);
    assertThat(Files.readString(directory.resolve("log" + voter)))
        .contains("instance closed")
        .doesNotContain(SECRET);
  }

  private void start(int number, Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dkeystore.pkcs12.keyPbeIterationCount=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--join=127.0.0.1:%d,127.0.0.1:%d".formatted(peerPorts.get(0), peerPorts.get(1)),
                "--bootstrap-expect=1",
                // The only voter waits for its successor for 20 election timeouts at most.
                "--heartbeat-interval=100",
                "--election-timeout=2000",
                "--data-dir=" + directory.resolve("data" + number),
                "--listen-metrics-urls=http://127.0.0.1:" + healthPorts.get(number))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log" + number).toFile());
    builder.environment().putAll(environment);
    processes.add(builder.start());
  }

  private void await(int number, String path, int status) {
    Waits.until(
        path + " of instance " + number,
        Duration.ofMinutes(3),
        () -> status(number, path) == status);
  }

  /** Returns 0 if there is no answer. */
  private int status(int number, String path) {
    try {
      URI url = URI.create("http://127.0.0.1:" + healthPorts.get(number) + path);
      HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
      connection.setReadTimeout(10_000);
      try {
        return connection.getResponseCode();
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return 0;
    }
  }
}
