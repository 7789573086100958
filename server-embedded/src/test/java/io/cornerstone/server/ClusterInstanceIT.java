package io.cornerstone.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.boot.instance.RecoveryCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances of a self-forming cluster in this JVM, on real ports and files. */
class ClusterInstanceIT {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final ClientConfig PATIENT = ClientConfig.DEFAULT.withCallTimeout(DEADLINE);
  private static final String SECRET = "0123456789abcdef-of-a-test";
  private static final RaftConfig FAST =
      RaftConfig.DEFAULT.withTiming(Duration.ofMillis(30), Duration.ofMillis(300));

  @TempDir private Path directory;
  private final List<ClusterInstance> started = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();

  @AfterEach
  void stop() {
    clients.forEach(Client::close);
    started.forEach(ClusterInstance::kill);
  }

  @Test
  void aSecretIsEnoughAndAnInstanceBeyondTheVotersTakesAFreeVote() {
    final JoinConfig join = list(FreePorts.some(3)).withSecret(SECRET);
    final RaftConfig raft = RaftConfig.DEFAULT; // Leaves a cold JVM time for its TLS handshakes.
    final List<ClusterInstance> first = startReady(3, join, i -> config("m" + i).withRaft(raft));
    final Client client = client(startReady(1, join, i -> config("spare").withRaft(raft)).get(0));
    put(client);
    awaitMembers(client, "m0", "m1", "m2");

    first.get(0).close(); // On a busy machine, it stops before the others have finished.

    awaitMembers(client, "m1", "m2", "spare");
    final String url = get(client.cluster().memberList()).members().get(0).clientUrls().get(0);
    assertThat(url).startsWith("https://");
    final ClientConfig outside = PATIENT.withEndpoints(List.of(url)).withConnectTimeout(DEADLINE);
    try (Client knowing =
        Client.connect(outside.withTls(TlsFiles.DEFAULT.withSharedSecret(SECRET)))) {
      assertThat(count(knowing)).isEqualTo(1);
    }
  }

  @Test
  void aClientLearnsOfAVoterThatReturnsWithoutAFailedCall() {
    final JoinConfig join = list(FreePorts.some(3));
    final List<ClusterInstance> all = startReady(3, join, i -> config("m" + i));
    all.get(0).close();
    final Client client = client(all.get(1));
    Waits.until("two endpoints", DEADLINE, () -> get(client.diagnose()).endpoints().size() == 2);

    startReady(1, join, i -> config("m0"));
    Waits.until("three endpoints", DEADLINE, () -> get(client.diagnose()).endpoints().size() == 3);
  }

  @Test
  void allInstancesKeepTheirDataAtNewAddresses() {
    final List<ClusterInstance> first =
        startReady(3, list(FreePorts.some(3)), i -> config("m" + i));
    put(client(first.get(0)));
    first.forEach(ClusterInstance::kill);

    final List<Integer> ports = FreePorts.some(3);
    final Client client = client(startReady(3, list(ports), i -> config("m" + i)).get(0));

    assertThat(count(client)).isEqualTo(1);
    final Set<String> urls =
        ports.stream().map(p -> "http://127.0.0.1:" + p).collect(Collectors.toSet());
    Waits.until(
        "the new addresses are registered",
        DEADLINE,
        () ->
            get(client.cluster().memberList()).members().stream()
                .allMatch(member ->
                    member.peerUrls().size() == 1 && urls.containsAll(member.peerUrls())));
  }

  @Test
  void aSnapshotFileStartsAClusterThatOthersJoin() throws IOException {
    final Path folder = directory.resolve("snapshots");
    final JoinConfig alone =
        list(FreePorts.some(1))
            .withVoters(1)
            .withRestoresSnapshot(false)
            .withSnapshots(folder, Duration.ofSeconds(1));
    final ClusterInstance source = startReady(1, alone, i -> config("source")).get(0);
    put(client(source));
    final List<Path> before = snapshots(folder); // Old files go, so their number says nothing.
    Waits.until(
        "a file that began after the put",
        DEADLINE,
        () -> snapshots(folder).stream().filter(file -> !before.contains(file)).count() > 1);
    source.kill();
    final List<Integer> ports = FreePorts.some(3);
    final ServerConfig restored =
        config("m0")
            .withListeners(
                ListenerConfig.DEFAULT.withPeerUrls(
                    List.of(URI.create("http://127.0.0.1:" + ports.get(0)))));
    SnapshotRestore.from(Collections.max(snapshots(folder))).run(restored);

    final List<ClusterInstance> all =
        startReady(3, list(ports).withJoinOnly(true), i -> i == 0 ? restored : config("m" + i));

    assertThat(count(client(all.get(2)))).isEqualTo(1);
    awaitMembers(client(all.get(2)), "m0", "m1", "m2");
  }

  @Test
  @Tag("long")
  void aLostMajorityIsRecoveredFromOneVoter() {
    final JoinConfig join = list(FreePorts.some(3));
    final List<ClusterInstance> first = startReady(3, join, i -> config("m" + i));
    put(client(first.get(0)));
    first.get(1).kill();
    first.get(2).kill();
    Waits.until("it is not ready", DEADLINE, () -> !first.get(0).isReady());
    first.get(0).close();

    final ServerConfig forced =
        config("m0").withCluster(ClusterConfig.DEFAULT.withForcesNewCluster(true));
    final Client client =
        client(startReady(3, join, i -> i == 0 ? forced : config("new" + i)).get(1));

    assertThat(count(client)).isEqualTo(1);
    awaitMembers(client, "m0", "new1", "new2");
  }

  @Test
  void aLostMajorityIsRecoveredWithoutARestart() {
    final JoinConfig join = list(FreePorts.some(3)).withSecret(SECRET).withStaysReady(true);
    final List<ClusterInstance> first = startReady(3, join, i -> config("m" + i));
    final Client client = client(first.get(2));
    put(client);
    assertThat(recover(join)).startsWith("nothing to recover");
    final long before = get(client.kv().get("key")).header().revision();
    first.get(0).kill();
    first.get(1).kill();

    assertThatThrownBy(() -> recover(join.withSecret(SECRET + "0")))
        .hasMessageContaining("the other side has a shared secret that this side does not have");
    assertThat(recover(join)).startsWith("recovered");

    assertThat(first.get(2).isReady()).isTrue();
    assertThat(count(client)).isEqualTo(1);
    assertThat(get(client.kv().get("key")).header().revision()).isGreaterThan(before + 1_000_000);
  }

  @Test
  void aVoterThatStaysReadyPassesItsProbeWithoutALeader() throws IOException {
    final List<Integer> ports = FreePorts.some(6);
    final JoinConfig join = list(ports.subList(0, 4)).withVoters(4);
    for (int i = 0; i < 4; i++) {
      final List<URI> urls =
          i < 2 ? List.of(URI.create("http://127.0.0.1:" + ports.get(4 + i))) : List.of();
      final ServerConfig config = config("m" + i);
      started.add(
          ClusterInstance.start(
              join.withStaysReady(i == 0),
              config.withListeners(config.listeners().withMetricsUrls(urls))));
    }
    started.forEach(instance -> get(instance.ready()));
    assertThat(readyz(ports.get(5))).contains("linearizable_read", "not_stalled");
    // Slow storage that all voters share would take the whole application out of service.
    assertThat(readyz(ports.get(4))).doesNotContain("not_stalled");
    started.subList(2, 4).forEach(ClusterInstance::kill);
    Waits.until("the leader is missed", DEADLINE, () -> !started.get(1).isReady());

    assertThat(readyz(ports.get(4))).startsWith("HTTP/1.1 200").contains("[+]serializable_read");
  }

  private static String readyz(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) DEADLINE.toMillis());
      final String request =
          "GET /readyz?verbose HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String recover(JoinConfig join) {
    return RecoveryCall.run(join, ServerConfig.DEFAULT, Duration.ZERO);
  }

  @Test
  void aNewClusterStartsFromTheNewestSnapshotFileWithLargerRevisions() {
    final Path folder = directory.resolve("snapshots");
    final JoinConfig join =
        list(FreePorts.some(2))
            .withVoters(2)
            .withClusterName("shop")
            .withSnapshots(folder, Duration.ofSeconds(1))
            .withRestoresSnapshot(true);
    final List<ClusterInstance> first = startReady(2, join, i -> config("old" + i));
    final Client old = client(first.get(0));
    put(old);
    final long revision = get(old.kv().get("key")).header().revision();
    final List<Path> before = snapshots(folder);
    Waits.until(
        "a file that began after the put",
        DEADLINE,
        () -> snapshots(folder).stream().filter(file -> !before.contains(file)).count() > 1);
    first.forEach(ClusterInstance::kill);

    final Client client = client(startReady(2, join, i -> config("new" + i)).get(0));

    assertThat(count(client)).isEqualTo(1);
    assertThat(get(client.kv().get("key")).header().revision()).isGreaterThan(revision);
  }

  @Test
  void theOriginalThatStartsAfterAnOldCopyKeepsItsDataAside() throws IOException {
    final JoinConfig join = list(FreePorts.some(2)).withVoters(1);
    final JoinConfig alone = list(FreePorts.some(1)).withVoters(1);
    startReady(1, alone, i -> config("original")).get(0).kill();
    try (Stream<Path> files = Files.walk(directory.resolve("original"))) {
      for (Path file : files.toList()) {
        final Path relative = directory.resolve("original").relativize(file);
        Files.copy(file, directory.resolve("copy").resolve(relative));
      }
    }
    final ClusterInstance original = startReady(1, alone, i -> config("original")).get(0);
    put(client(original));
    original.kill();

    final ClusterInstance copy = startReady(1, join, i -> config("copy")).get(0);
    final ClusterInstance second = startReady(1, join, i -> config("original")).get(0);
    assertThat(count(client(second))).isZero();
    second.close();
    copy.kill();

    final Path kept = directory.resolve("original").resolve("instance.kept");
    assertThat(kept).isDirectory();
    final ServerConfig rescued = ServerConfig.singleMember(kept).withRaft(FAST);
    assertThat(count(client(startReady(1, alone, i -> rescued).get(0)))).isEqualTo(1);
  }

  @Test
  void theLineEndsOfASecretDoNotMatter() {
    final JoinConfig join = list(FreePorts.some(2)).withVoters(2);
    for (String end : List.of("\n", "\r\n")) {
      started.add(
          ClusterInstance.start(
              join.withSecret(SECRET + end + SECRET + end),
              config("m" + end.length()).withRaft(RaftConfig.DEFAULT)));
    }

    started.forEach(instance -> get(instance.ready()));
    put(client(started.get(0)));
  }

  @Test
  void aDirectoryHasOneInstance() {
    final JoinConfig join = list(FreePorts.some(3));
    started.add(ClusterInstance.start(join, config("m0")));

    assertThatThrownBy(() -> ClusterInstance.start(join, config("m0")))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining("instance.lock");
  }

  private static JoinConfig list(List<Integer> ports) {
    return JoinConfig.of(ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new));
  }

  private ServerConfig config(String name) {
    return ServerConfig.singleMember(directory.resolve(name)).withName(name).withRaft(FAST);
  }

  private List<ClusterInstance> startReady(
      int count, JoinConfig join, Function<Integer, ServerConfig> config) {
    final List<ClusterInstance> some = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      some.add(ClusterInstance.start(join, config.apply(i)));
      started.add(some.get(i));
    }
    some.forEach(instance -> get(instance.ready()));
    return some;
  }

  private Client client(ClusterInstance instance) {
    final Client client = instance.newClient(PATIENT);
    clients.add(client);
    return client;
  }

  private static long count(Client client) {
    return get(client.kv().get("key")).count();
  }

  /** An election can leave the outcome of a write unknown. */
  private static void put(Client client) {
    Waits.until(
        "an acknowledged write",
        DEADLINE,
        () -> {
          try {
            return get(client.kv().put("key", "value")).revision() > 0;
          } catch (IndeterminateException e) {
            return false;
          }
        });
  }

  /** Waits until these are the only members, and all of them vote. */
  private static void awaitMembers(Client client, String... sortedNames) {
    final List<String> expected = List.of(sortedNames);
    Waits.until(
        "the voters " + expected,
        DEADLINE,
        () ->
            get(client.cluster().memberList()).members().stream()
                .map(member -> member.isLearner() ? "a learner" : member.name())
                .sorted()
                .toList()
                .equals(expected));
  }

  private static List<Path> snapshots(Path folder) {
    try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
      return files.filter(file -> file.toString().endsWith(".db")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> T get(CompletableFuture<T> future) {
    return Waits.get(future, DEADLINE);
  }
}
