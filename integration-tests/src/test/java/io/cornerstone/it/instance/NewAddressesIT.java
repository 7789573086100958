package io.cornerstone.it.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.instance.Pods.Pod;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members restart at new addresses, as pods do. Members, clients, the proxy and the gateway are
 * processes that start with the JVM's default DNS cache, and a hosts file stands for DNS.
 */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class NewAddressesIT {
  private static final List<Integer> MEMBERS = List.of(1, 2, 3);
  private static final Pattern ADVICE =
      Pattern.compile("(?s)connect to (dns\\S+) .*?member-sync-interval=(\\w+)");

  /** Longer than the TTL of a session, which is 10 s. */
  private static final Duration PAUSE = Duration.ofSeconds(12);

  /** The JVM keeps addresses for 30 s. The rest is for the client's timeouts on a busy machine. */
  private static final Duration SEARCH_MAX = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private Pods pods;

  /** The host of each member, as DNS shows it. */
  private final Map<Integer, Integer> listed = new TreeMap<>();

  private final Map<Integer, Pod> running = new TreeMap<>();

  private interface Start {
    Pod member(int member, int host) throws IOException;
  }

  @BeforeEach
  void listTheMembers() throws IOException {
    pods = new Pods(directory);
    MEMBERS.forEach(member -> listed.put(member, member));
    publish();
  }

  @AfterEach
  void stop() {
    pods.close();
  }

  @Test
  void theManifestAdvisesMemberSync() throws IOException {
    assertThat(advice()).containsExactly("2s", "dns+https:///cornerstone-peers:2379");
  }

  @Test
  @Tag("long")
  void theAdvisedClientKeepsItsLockInARollAndFindsMembersThatHaveAllMoved() throws Exception {
    startAll(this::instance);
    Pod client = holders(advice());

    roll(this::instance);
    assertThat(ask(client, "after the roll")).as(client.output()).isEqualTo("[true]");

    pods.kill(List.copyOf(running.values()));
    listed.replaceAll((member, host) -> host + 10);
    publish();
    startAll(this::instance);
    long readyAt = System.nanoTime();
    ask(client, "after the restart of all");
    Duration search = Duration.ofNanos(System.nanoTime() - readyAt);
    System.out.println("the client found the members after " + search.toMillis() + " ms");
    assertThat(search).isLessThan(SEARCH_MAX);
  }

  /** Each member is paused once, so one of them is the leader, and one renews the session. */
  @Test
  @Tag("long")
  void theAdvisedClientKeepsItsLockBesideAPausedMember() throws Exception {
    startAll(this::instance);
    Pod client = holders(advice());

    for (Pod member : running.values()) {
      signal("-STOP", member);
      Thread.sleep(PAUSE.toMillis());
      assertThat(ask(client, "beside " + member.host())).as(client.output()).isEqualTo("[true]");
      signal("-CONT", member);
      awaitReady(member);
    }
  }

  @Test
  @Tag("long")
  void clientsOfTheProxyAndOfTheGatewayKeepTheirLocksInARoll() throws Exception {
    startAll(this::staticMember);
    Pod clients = holders(List.of("0s", front("grpc-proxy", 101), front("gateway", 102)));

    roll(this::staticMember);

    assertThat(ask(clients, "after the roll")).as(pods.logs()).isEqualTo("[true, true]");
  }

  /** The restart breaks the connections, and the short cache has forgotten the names by then. */
  @Test
  @Tag("long")
  void clientsOfTheProxyAndOfTheGatewayKeepTheirLocksWhileNoNameResolves() throws Exception {
    startAll(this::staticMember);
    Pod clients = holders(List.of("0s", front("grpc-proxy", 101), front("gateway", 102)));

    listed.clear();
    publish();
    pods.stop(List.of(running.get(1))); // The gateway has chosen it for its first connection.
    awaitReady(staticMember(1, 1));

    assertThat(ask(clients, "without names")).as(pods.logs()).isEqualTo("[true, true]");
  }

  /** Returns the interval of member sync and the endpoint that the manifest advises. */
  private static List<String> advice() throws IOException {
    Matcher advice =
        ADVICE.matcher(Files.readString(Pods.ROOT.resolve("deploy/kubernetes/server.yaml")));
    assertThat(advice.find()).as("the advice of the manifest").isTrue();
    return List.of(advice.group(2), advice.group(1));
  }

  private void startAll(Start start) throws IOException {
    for (Map.Entry<Integer, Integer> member : listed.entrySet()) {
      running.put(member.getKey(), start.member(member.getKey(), member.getValue()));
    }
    running.values().forEach(this::awaitReady);
  }

  /** Restarts each member at a new address, as soon as the one before it is ready. */
  private void roll(Start start) throws IOException {
    long startedAt = System.nanoTime();
    for (int member : MEMBERS) {
      pods.stop(List.of(running.get(member)));
      listed.put(member, member + 10);
      publish();
      running.put(member, start.member(member, member + 10));
      awaitReady(running.get(member));
    }
    System.out.println("the roll took " + (System.nanoTime() - startedAt) / 1_000_000 + " ms");
  }

  /** Starts a member of a self-forming cluster, as the manifest does. */
  private Pod instance(int member, int host) throws IOException {
    String address = pods.address(host);
    return member(
        member,
        host,
        Application.VARIABLES,
        "--join=cornerstone-peers:2380",
        "--cluster-name=test",
        "--bootstrap-expect=3",
        "--listen-peer-urls=https://" + address + ":2380",
        "--listen-client-urls=https://" + address + ":2379");
  }

  /**
   * Starts a member that advertises a name, as those of etcd usually do. Only its client port
   * moves, so that the caches of the other members cannot slow the roll down.
   */
  private Pod staticMember(int member, int host) throws IOException {
    List<String> cluster = MEMBERS.stream().map(one -> "m" + one + "=" + peerUrl(one)).toList();
    return member(
        member,
        host,
        Map.of(),
        "--name=m" + member,
        "--initial-cluster=" + String.join(",", cluster),
        "--listen-peer-urls=" + peerUrl(member),
        "--initial-advertise-peer-urls=" + peerUrl(member),
        "--listen-client-urls=http://" + pods.address(host) + ":2379",
        "--advertise-client-urls=http://m" + member + ".test:2379");
  }

  private String peerUrl(int member) {
    return "http://" + pods.address(member) + ":2380";
  }

  private Pod member(int member, int host, Map<String, String> variables, String... flags)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--data-dir=" + directory.resolve("data" + member));
    all.add("--listen-metrics-urls=http://" + pods.address(host) + ":2381");
    return launch(host, Application.current().with(all), variables);
  }

  /** Starts the proxy or the gateway, and returns its endpoint. */
  private String front(String command, int host) throws IOException {
    String address = pods.address(host) + ":23790";
    List<String> arguments =
        List.of(
            command,
            "start",
            "--listen-addr=" + address,
            "--endpoints=m1.test:2379,m2.test:2379,m3.test:2379");
    Pod pod = launch(host, Application.current().with(arguments), Map.of());
    pods.await(command, () -> pod.output().matches("(?s).*(ready to proxy|started gRPC proxy).*"));
    return address;
  }

  /** Starts {@link LockHolders}, and waits until they have their locks. */
  private Pod holders(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(LockHolders.class.getName());
    command.addAll(arguments);
    Pod pod = launch(100, command, Map.of());
    assertThat(ask(pod, "at the start")).doesNotContain("false");
    return pod;
  }

  /** Replaces the options of {@link Pods}, which shorten the DNS cache. */
  private Pod launch(int host, List<String> command, Map<String, String> variables)
      throws IOException {
    List<String> line = new ArrayList<>();
    line.add("env");
    line.add(
        "_JAVA_OPTIONS=-Xmx192m -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=%s -Djdk.net.hosts.file=%s"
            .formatted(pods.temporary(), directory.resolve("names")));
    line.addAll(command);
    return pods.start(host, "unused", line, variables);
  }

  private void publish() throws IOException {
    StringBuilder records = new StringBuilder("127.0.0.1 localhost\n");
    listed.forEach((member, host) ->
        records.append("%s cornerstone-peers m%d.test\n".formatted(pods.address(host), member)));
    Path next = Files.writeString(directory.resolve("names.next"), records);
    Files.move(next, directory.resolve("names"), StandardCopyOption.ATOMIC_MOVE);
  }

  private void awaitReady(Pod member) {
    pods.await("readiness", () -> member.status(2381, "/readyz") == 200);
  }

  /** Returns whether each client holds its lock, once all of them reach the cluster. */
  private String ask(Pod holders, String question) throws IOException {
    OutputStream input = holders.process().getOutputStream();
    input.write((question + "\n").getBytes(UTF_8));
    input.flush();
    Matcher answer = Pattern.compile(question + ": held (\\[.*])").matcher("");
    pods.await("an answer " + question, () -> answer.reset(holders.output()).find());
    return answer.group(1);
  }

  private static void signal(String signal, Pod pod) throws IOException, InterruptedException {
    String command = "kill " + signal + " " + pod.process().pid();
    assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
  }
}
