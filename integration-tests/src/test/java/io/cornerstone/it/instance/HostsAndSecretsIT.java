package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.it.instance.Pods.Pod;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real processes lose a host, crash again and again, and change their secret, under checked lock
 * traffic. Nothing listens at the client URLs that they advertise.
 */
@Tag("long")
class HostsAndSecretsIT {
  private static final String OLD = "the old secret 0123456789";
  private static final String NEW = "the new secret 0123456789";

  @TempDir private Path directory;
  private final List<Integer> ports = IntStream.range(0, 9).mapToObj(i -> Ports.free()).toList();
  private final Map<Integer, Pod> running = new ConcurrentSkipListMap<>();
  private volatile TlsFiles tls = TlsFiles.DEFAULT.withSharedSecret(OLD);
  private Map<String, String> secrets = Map.of("ETCD_JOIN_SECRET", OLD);
  private Pods pods;
  private LockTraffic traffic;
  private String address = "";
  private int voters;
  private int disks;

  private void begin(String loopback, int expected) {
    address = loopback;
    voters = expected;
  }

  @BeforeEach
  void create() {
    pods = new Pods(directory);
    traffic = new LockTraffic(this::config);
  }

  @AfterEach
  void stop() {
    try (Pods _ = pods) {
      traffic.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "[::1]"})
  void aVoteMovesToAThirdHostAndTheCrowdedOneIsLost(String loopback) throws Exception {
    begin(loopback, 3);
    start(0, "crowded", "a");
    start(1, "crowded", "b");
    start(2, "second", "c");
    awaitLocks();
    pods.await("the gauge", () -> metrics(0).contains("{of=\"hosts\"} 0"));

    start(3, "third", "d");
    pods.await(
        "the move",
        () -> metrics(3).contains("{of=\"hosts\"} 1") && (!isMember(0) || !isMember(1)));
    pods.kill(List.of(running.remove(0), running.remove(1)));
    awaitLocks();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "[::1]"})
  void aVoterInACrashLoopLosesItsVoteAndAStandbyGetsALock(String loopback) throws Exception {
    begin(loopback, 3);
    for (int i = 0; i < 4; i++) {
      start(i, "host" + i, "disk" + i);
    }
    awaitLocks();
    int crashing =
        running.keySet().stream()
            .filter(i -> metrics(i).contains("etcd_server_is_leader 0"))
            .findFirst()
            .orElseThrow();
    for (int i = 0; i < 3; i++) {
      pods.kill(List.of(running.remove(crashing)));
      start(crashing, "host" + crashing, "disk" + crashing);
      awaitLocks();
    }
    pods.await(
        "the move", () -> running.keySet().stream().allMatch(i -> isMember(i) == (i != crashing)));

    running
        .values()
        .forEach(pod -> assertThat(pod.output()).doesNotContain("\tat ", "cornerstone recover"));

    try (ClusterInstance standby =
            ClusterInstance.start(JoinConfig.of(addresses()).withSecret(OLD).withJoinOnly(true));
        Client client = standby.newClient();
        Coordinator coordinator = Coordinator.of(client)) {
      standby.ready().get(2, TimeUnit.MINUTES);
      coordinator
          .lock("of the standby")
          .run(Duration.ofMinutes(1), hold -> assertThat(hold.isHeld()).isTrue());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "[::1]"})
  void threeDeploymentsChangeTheSecretAndTheOldOneIsRefused(String loopback) throws Exception {
    begin(loopback, 1);
    start(0, "host", "first");
    start(1, "host", "second");
    start(2, "host", "third");
    awaitLocks();
    pods.stop(List.of(running.remove(2)));
    try (Client client = Client.connect(config().withCallTimeout(Duration.ofMinutes(1)))) {
      assertThat(client.kv().put("key", "kept")).as(pods::logs).succeedsWithin(2, TimeUnit.MINUTES);
    }

    roll(OLD, NEW);
    roll(NEW, OLD);
    roll(NEW, "");
    try (Client client = Client.connect(config().withCallTimeout(Duration.ofMinutes(1)))) {
      assertThat(client.kv().get("key").join().count()).isEqualTo(1);
    }

    pods.stop(List.of(running.remove(1)));
    secrets = Map.of("ETCD_JOIN_SECRET", OLD);
    for (int i = 1; i < 4; i++) {
      start(i, "host", "late" + i);
    } // A majority of the list.
    Pod late = Objects.requireNonNull(running.get(1));
    pods.await("the refusal", () -> late.output().contains("answer with another secret"));
    assertThat(late.output()).doesNotContain("belongs to cluster");
  }

  private void roll(String own, String accepted) throws IOException {
    TlsFiles presented = TlsFiles.DEFAULT.withSharedSecret(own);
    tls = accepted.isEmpty() ? presented : presented.withAcceptedSecret(accepted);
    secrets = Map.of("ETCD_JOIN_SECRET", own, "ETCD_JOIN_ACCEPTED_SECRET", accepted);
    for (int i = 0; i < 2; i++) {
      pods.stop(List.of(running.remove(i)));
      start(i, "host", "empty" + disks++);
      awaitLocks();
    }
  }

  private void start(int number, String host, String disk) throws IOException {
    List<String> flags = new ArrayList<>();
    flags.add("--join=" + addresses());
    flags.add("--bootstrap-expect=" + voters);
    flags.add("--instance-host=" + host);
    flags.add("--data-dir=" + directory.resolve(disk));
    flags.add("--listen-peer-urls=" + url("https", number));
    flags.add("--listen-metrics-urls=" + url("http", 4 + number));
    flags.add("--advertise-client-urls=" + url("https", 8));
    running.put(
        number, pods.start(number + 1, "unused", Application.current().with(flags), secrets));
  }

  private void awaitLocks() {
    pods.await(
        "readiness", () -> running.keySet().stream().allMatch(i -> !get(i, "/readyz").isEmpty()));
    int holds = traffic.holds();
    pods.await("the lock", () -> traffic.holds() > holds + 1);
  }

  private ClientConfig config() {
    List<String> urls = running.keySet().stream().map(i -> url("https", i)).toList();
    return ClientConfig.DEFAULT.withEndpoints(urls).withTls(tls);
  }

  private String addresses() {
    return ports.subList(0, 4).stream()
        .map(port -> address + ":" + port)
        .collect(Collectors.joining(","));
  }

  private String url(String scheme, int port) {
    return scheme + "://" + address + ":" + ports.get(port);
  }

  private boolean isMember(int number) {
    return metrics(number).contains("etcd_server_has_leader");
  }

  private String metrics(int number) {
    return get(number, "/metrics");
  }

  /** Returns an empty text unless the request succeeds. */
  private String get(int number, String path) {
    try (InputStream body = URI.create(url("http", 4 + number) + path).toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }
}
