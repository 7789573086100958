package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.it.instance.Pods.Pod;
import io.cornerstone.testkit.cluster.ServerBinary;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three processes on {@link FaultyDisks}, and three sessions that take one lock in turn. */
final class HungDiskCluster implements AutoCloseable {
  private static final int SIZE = 3;
  private static final int METRICS_PORT = 2381;

  private final Path directory;
  private final Pods pods;
  private final FaultyDisks disks;
  private final List<Pod> members = new ArrayList<>();
  private final List<Supplier<String>> reports = new ArrayList<>();
  private final Deque<Runnable> closers = new ArrayDeque<>();

  HungDiskCluster(Path directory) throws IOException {
    this.directory = directory;
    this.pods = new Pods(directory);
    this.disks = new FaultyDisks(pods, directory);
  }

  /** Starts servers, whose clients run in this JVM and know all endpoints. */
  void startServers(IntFunction<ServerBinary> programOfHost) throws IOException {
    for (int host = 1; host <= SIZE; host++) {
      String at = "http://" + pods.address(host);
      List<String> flags =
          List.of(
              "--name=m" + host,
              "--data-dir=" + directory.resolve("disk" + host),
              "--listen-peer-urls=" + at + ":2380",
              "--initial-advertise-peer-urls=" + at + ":2380",
              "--listen-client-urls=" + at + ":2379",
              "--advertise-client-urls=" + at + ":2379",
              "--listen-metrics-urls=" + at + ":" + METRICS_PORT,
              "--initial-cluster="
                  + all(one -> "m" + one + "=http://" + pods.address(one) + ":2380"));
      start(host, programOfHost.apply(host).with(flags));
    }
    members.forEach(member -> awaitReadiness(member, 200));
    for (int worker = 0; worker < SIZE; worker++) {
      Client client = Client.connect(all(host -> pods.address(host) + ":2379"));
      closers.push(client::close);
      // The first call of a new JVM can outlast the call timeout while other tests start processes.
      pods.await(
          "an answer", () -> client.kv().get("any").handle((read, e) -> read != null).join());
      StringBuffer lines = new StringBuffer();
      closers.push(new SessionWork(client, line -> lines.append(line).append('\n'))::close);
      reports.add(lines::toString);
    }
    awaitHolds();
  }

  /** Starts applications, each of which uses the client of its own instance. */
  void startInstances() throws IOException {
    for (int host = 1; host <= SIZE; host++) {
      Pod pod =
          start(
              host,
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                  "-cp",
                  System.getProperty("java.class.path"),
                  SessionWork.class.getName(),
                  pods.address(host),
                  directory.resolve("disk" + host).toString(),
                  all(one -> pods.address(one) + ":2380")));
      reports.add(pod::output);
    }
    awaitHolds();
    pods.await(
        "three voters",
        () ->
            members.stream()
                .allMatch(pod ->
                    metric(pod, "etcd_server_has_leader") == 1
                        && metric(pod, "etcd_server_is_learner") == 0));
  }

  private Pod start(int host, List<String> command) throws IOException {
    Pod pod = pods.start(host, "m" + host, command, disks.variables(host));
    members.add(pod);
    return pod;
  }

  private static String all(IntFunction<String> ofHost) {
    return IntStream.rangeClosed(1, SIZE).mapToObj(ofHost).collect(Collectors.joining(","));
  }

  FaultyDisks disks() {
    return disks;
  }

  List<Pod> members() {
    return members;
  }

  Pod leader() {
    pods.await("one leader", () -> members.stream().filter(HungDiskCluster::leads).count() == 1);
    return members.stream().filter(HungDiskCluster::leads).findAny().orElseGet(this::leader);
  }

  /** Moves the leadership of servers. */
  void makeLeader(Pod next) {
    Pod leader = leader();
    try (Client atLeader = Client.connect(leader.address() + ":2379")) {
      String url = "http://" + next.address() + ":2379";
      long id = atLeader.maintenance().status(url).join().header().memberId();
      atLeader.maintenance().moveLeader(id).join();
    }
    assertThat(leader()).isEqualTo(next);
  }

  private static boolean leads(Pod member) {
    return metric(member, "etcd_server_is_leader") == 1;
  }

  /** Returns the number of leaders that a member has seen. */
  static long leaderChanges(Pod member) {
    return metric(member, "etcd_server_leader_changes_seen_total");
  }

  long lostSessions() {
    return reports.stream().mapToLong(report -> count(report, SessionWork.LOST)).sum();
  }

  /** Waits until each session that is not lost has taken the lock again. */
  void awaitHolds() {
    for (Supplier<String> report : reports) {
      long before = count(report, SessionWork.HELD);
      pods.await(
          "the lock",
          () -> count(report, SessionWork.HELD) > before || count(report, SessionWork.LOST) > 0);
    }
  }

  /** Lets all sessions take the lock until this time has passed. */
  void workFor(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0 && lostSessions() == 0) {
      awaitHolds();
    }
  }

  void awaitReadiness(Pod member, int status) {
    pods.await("/readyz is " + status, () -> member.status(METRICS_PORT, "/readyz") == status);
  }

  void awaitLine(Pod member, String text) {
    pods.await("the line " + text, () -> member.output().contains(text));
  }

  static int liveness(Pod member) {
    return member.status(METRICS_PORT, "/livez");
  }

  private static long count(Supplier<String> report, String line) {
    return report.get().lines().filter(line::equals).count();
  }

  /** Returns -1 if the member does not have the metric. */
  private static long metric(Pod member, String name) {
    URI url = URI.create("http://" + member.address() + ":" + METRICS_PORT + "/metrics");
    try (InputStream body = url.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + " "))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
          .findAny()
          .orElse(-1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try (pods) {
      closers.forEach(Runnable::run);
    }
  }
}
