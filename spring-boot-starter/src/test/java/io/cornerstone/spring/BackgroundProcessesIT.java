package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes of {@link WorkApplication} with and without background work. {@link BackgroundIT} is
 * the short form.
 */
@Tag("long")
@WithCluster
class BackgroundProcessesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String OFF = "--cornerstone.background.enabled=false";
  private static final String LOG_LINE = "background work is off";

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> processes = new ArrayList<>();

  @TempDir Path folder;

  private record Instance(Process process, int port, Path log) {}

  @AfterEach
  void endProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void oneProcessSubmitsAndTheOtherWorks(TestNamespace keys, Client client) throws Exception {
    Instance web = start(keys, "web", OFF);
    Instance worker = start(keys, "worker");
    awaitHealth(web);
    awaitHealth(worker);

    send(web, "POST", "orders/1");
    awaitWork(client, "worker", "item 1", "timer 1", "job", "partition", "leader", "role");
    send(web, "POST", "export");
    awaitWork(client, "worker", "export");
    assertThat(send(web, "GET", "actuator/cornerstone")).contains("\"backgroundEnabled\":false");
    assertThat(send(worker, "GET", "actuator/cornerstone")).contains("\"backgroundEnabled\":true");
    assertThat(Files.readString(web.log())).containsOnlyOnce(LOG_LINE);
    assertThat(Files.readString(worker.log())).doesNotContain(LOG_LINE);

    worker.process().destroyForcibly().waitFor();
    eventually(() -> assertThat(under(client, "outbox/")).as("the candidates").isEmpty());
    client.kv().delete(KeyRange.prefix("ran/worker/")).join();
    send(web, "POST", "orders/2");
    send(web, "POST", "orders/3");
    send(web, "POST", "export");
    int ticks = ticks(web);
    eventually(() -> assertThat(ticks(web)).as("two periods of the job").isGreaterThan(ticks + 20));
    awaitHealth(web);
    assertThat(under(client, "ran/")).isEmpty();
    try (Coordinator observer = Coordinator.of(client)) {
      assertThat(observer.queue("orders", Codec.UTF8).counts().waiting()).isGreaterThanOrEqualTo(2);
      assertThat(observer.timers("reminders", Codec.UTF8).get("3")).isPresent();
    }

    start(keys, "successor");
    awaitWork(client, "successor", "item 2", "item 3", "timer 2", "timer 3", "export");
    awaitWork(client, "successor", "job", "partition", "leader", "role");
    assertThat(under(client, "ran/web/")).isEmpty();
  }

  /** The listener of {@link ProcessApplication} would keep it alive. */
  @Test
  void aProcessWithoutAWebServerEnds(TestNamespace keys) throws Exception {
    Instance command =
        start(
            ProcessApplication.class,
            keys,
            "command",
            OFF,
            "--spring.main.web-application-type=none");

    assertThat(command.process().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(command.process().exitValue()).as(Files.readString(command.log())).isZero();
  }

  private Instance start(TestNamespace keys, String name, String... arguments) throws IOException {
    return start(WorkApplication.class, keys, name, arguments);
  }

  private Instance start(Class<?> main, TestNamespace keys, String name, String... arguments)
      throws IOException {
    int port = Ports.free();
    Path log = folder.resolve(name + ".log");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--spring.cloud.discovery.enabled=false",
                "--spring.cloud.inetutils.ignored-interfaces=.*",
                "--management.endpoints.web.exposure.include=health,cornerstone",
                "--logging.level.io.cornerstone.spring=info",
                "--cornerstone.endpoints=" + String.join(",", keys.endpoints()),
                "--cornerstone.key-prefix=" + keys.prefix(),
                "--cornerstone.call-timeout=30s",
                "--cornerstone.session-ttl=5s",
                "--cornerstone.instance-name=" + name));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    processes.add(process);
    return new Instance(process, port, log);
  }

  private void awaitHealth(Instance instance) {
    await()
        .atMost(PATIENCE)
        .ignoreException(ConnectException.class)
        .failFast(() ->
            assertThat(instance.process().isAlive()).as(Files.readString(instance.log())).isTrue())
        .untilAsserted(() -> assertThat(send(instance, "GET", "actuator/health")).contains("UP"));
  }

  private int ticks(Instance instance) throws IOException, InterruptedException {
    return Integer.parseInt(send(instance, "GET", "ticks"));
  }

  private String send(Instance instance, String method, String path)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + instance.port() + "/" + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  private static void awaitWork(Client client, String instance, String... work) {
    eventually(() -> assertThat(under(client, "ran/" + instance + "/")).contains(work));
  }

  /** Returns the rest of each key with this prefix. */
  private static List<String> under(Client client, String prefix) {
    return client.kv().get(KeyRange.prefix(prefix)).join().kvs().stream()
        .map(entry -> entry.key().utf8().substring(prefix.length()))
        .toList();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(PATIENCE).untilAsserted(assertion);
  }
}
