package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.it.instance.Pods.Pod;
import io.cornerstone.testkit.cluster.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Processes of the program behind one name, under checked lock traffic. */
final class Application implements AutoCloseable {
  static final Map<String, String> VARIABLES = Map.of("ETCD_JOIN_SECRET", Pods.SECRET);

  private static final TlsFiles TLS = TlsFiles.DEFAULT.withSharedSecret(Pods.SECRET);

  private final Pods pods;
  private final String name;
  private final Path directory;
  private final List<Pod> running = new CopyOnWriteArrayList<>();
  private final LockTraffic traffic = new LockTraffic(() -> config(running));

  Application(Pods pods, String name, Path directory) {
    this.pods = pods;
    this.name = name;
    this.directory = directory;
  }

  static ServerBinary current() {
    return ServerBinary.ofCheckout(Pods.ROOT);
  }

  List<Pod> running() {
    return List.copyOf(running);
  }

  long token() {
    return traffic.token();
  }

  /** Returns how often the lock has been granted. */
  int holds() {
    return traffic.holds();
  }

  /** Starts processes of this version with empty disks. */
  List<Pod> startEmpty(List<Integer> hosts, String... flags) throws IOException {
    List<Pod> started = new ArrayList<>();
    for (int host : hosts) {
      started.add(start(current(), host, UUID.randomUUID().toString(), flags));
    }
    return started;
  }

  Pod start(ServerBinary program, int host, String disk, String... flags) throws IOException {
    String address = pods.address(host);
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--join=" + name + ":2380");
    if (all.stream().noneMatch(flag -> flag.startsWith("--cluster-name"))) {
      all.add("--cluster-name=" + name);
    }
    all.add("--data-dir=" + directory.resolve(disk));
    all.add("--listen-peer-urls=http://" + address + ":2380");
    all.add("--listen-client-urls=http://" + address + ":2379");
    all.add("--listen-metrics-urls=http://" + address + ":2381");
    Pod pod = pods.start(host, name, program.with(all), VARIABLES);
    running.add(pod);
    return pod;
  }

  void stop(List<Pod> some) throws IOException {
    pods.stop(some);
    running.removeAll(some);
  }

  void kill(List<Pod> some) throws IOException {
    pods.kill(some);
    running.removeAll(some);
  }

  void awaitReady(List<Pod> some) {
    some.forEach(pod -> pods.await("readiness", () -> pod.status(2381, "/readyz") == 200));
  }

  /** Waits until all are ready, and the lock has changed hands. */
  void awaitServing() {
    awaitReady(running);
    int holds = traffic.holds();
    pods.await("the lock of " + name, () -> traffic.holds() > holds + 1);
  }

  /** Writes the name of the application into a key. */
  void mark() {
    awaitServing();
    call(running, client -> client.kv().put("owner", name).join());
  }

  /** Checks that the cluster serves, and that these processes have the key of {@link #mark}. */
  void checkMark(List<Pod> some) {
    awaitServing();
    call(
        some,
        client ->
            assertThat(client.kv().get("owner").join().kvs())
                .map(kv -> kv.value().utf8())
                .containsExactly(name));
  }

  private void call(List<Pod> some, Consumer<Client> action) {
    try (Client client = Client.connect(config(some))) {
      pods.await(
          "an answer",
          () -> {
            try {
              action.accept(client);
              return true;
            } catch (CompletionException unavailable) {
              return false;
            }
          });
    }
  }

  static ClientConfig config(List<Pod> some) {
    List<String> urls = some.stream().map(pod -> "https://" + pod.address() + ":2379").toList();
    if (urls.isEmpty()) {
      throw new IllegalStateException("no process runs");
    }
    return ClientConfig.DEFAULT
        .withEndpoints(urls)
        .withTls(TLS)
        .withCallTimeout(Duration.ofSeconds(5));
  }

  @Override
  public void close() {
    traffic.close();
  }
}
