package io.cornerstone.it.connect;

import io.cornerstone.client.Client;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Lets one member fail in each way, while clients use all kinds of address. Prints a line for each
 * cell. It needs a JVM of its own, whose hosts file gives members.test three addresses.
 */
final class AddressTable {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration CHANGE_DUE = Duration.ofSeconds(15);

  enum Trouble {
    KILLED,
    CUT_OFF,
    PAUSED,
    HUNG
  }

  enum Route {
    LIST,
    DNS,
    NAME,
    ROUND_ROBIN
  }

  private record Cell(
      Route route, Hold held, Hold awaited, CompletableFuture<?> waiter, List<Long> seen) {}

  private final TestCluster cluster;
  private final TestMember victim;
  private final List<String> endpoints; // The victim comes first.
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  private AddressTable(TestCluster cluster, TestMember victim) {
    this.cluster = cluster;
    this.victim = victim;
    this.endpoints = new ArrayList<>(cluster.endpoints());
    Collections.rotate(endpoints, -endpoints.indexOf(victim.endpoint()));
  }

  /** The arguments are the backend, and "leader" or "follower". */
  public static void main(String[] args) throws Exception {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withMembers(3)
            .withBackend(Backend.parse(args[0]))
            .withLinkFaults()
            .withFlags("--heartbeat-interval=100", "--election-timeout=1000", "--pre-vote=true");
    try (TestCluster cluster = TestCluster.start(config)) {
      for (Trouble trouble : Trouble.values()) {
        cluster.endpoints().forEach(AddressTable::awaitServing);
        AddressTable table =
            new AddressTable(
                cluster,
                args[1].equals("leader") ? cluster.awaitLeader() : cluster.awaitFollower());
        try {
          table.run(trouble);
        } finally {
          for (AutoCloseable one : table.opened) {
            one.close();
          }
        }
      }
    }
  }

  private static void awaitServing(String endpoint) {
    try (Client client = Client.connect(endpoint)) {
      client.kv().withTimeout(PATIENCE).get("any").join();
    }
  }

  private void run(Trouble trouble) throws Exception {
    Client healthy = keep(Client.connect(endpoints.get(1), endpoints.get(2)));
    Coordinator owner = keep(Coordinator.of(healthy));
    List<Cell> cells = new ArrayList<>();
    for (Route route : Route.values()) {
      // Calls use known members in turn, so one of three clients has its stream at the victim.
      int clients = route == Route.LIST || route == Route.DNS ? 3 : 1;
      for (int calls = 0; calls < clients; calls++) {
        cells.add(cell(owner, trouble + "-" + route + "-" + calls, route, calls));
      }
    }
    keep(begin(trouble));
    long due = System.nanoTime() + CHANGE_DUE.toNanos();
    Kv quick = healthy.kv().withTimeout(Duration.ofSeconds(1));
    for (int i = 0; i < 2; i++) { // A leader whose disk hangs may still commit the first write.
      Eventually.holds(() -> quick.put("other", "x").handle((done, e) -> e == null).join());
    }
    List<Long> written = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      written.add(healthy.kv().put("flag", "on").join().revision());
    }
    cells.forEach(cell -> cell.awaited.release().join());
    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime()); // The holders must outlast their TTL.
    for (Cell cell : cells) {
      System.out.printf(
          "cell %s %s: kept=%s served=%s seen=%s%n",
          trouble,
          cell.route,
          cell.held.isHeld(),
          cell.waiter.isDone() && !cell.waiter.isCompletedExceptionally(),
          cell.seen.equals(written));
    }
  }

  private Cell cell(Coordinator owner, String name, Route route, int calls) throws Exception {
    Hold held =
        keep(Coordinator.of(connect(route, calls))).lock("held-" + name).async().acquire().join();
    Hold awaited = owner.lock(name).async().acquire().join();
    Client waiting = connect(route, calls);
    CompletableFuture<?> waiter = keep(Coordinator.of(waiting)).lock(name).async().acquire();
    Eventually.holds(() -> waiting.diagnose().join().watches().received() > 0);
    List<Long> seen = new CopyOnWriteArrayList<>();
    connect(route, calls)
        .watch()
        .key("flag")
        .listen(event -> seen.add(event.modRevision()))
        .created()
        .join();
    return new Cell(route, held, awaited, waiter, seen);
  }

  private Client connect(Route route, int calls) throws IOException {
    String address =
        switch (route) {
          case LIST -> String.join(",", endpoints);
          case DNS -> "dns:///members.test:" + portOfAllHosts();
          case NAME -> "http://members.test:" + portOfAllHosts();
          case ROUND_ROBIN -> "127.0.0.1:" + keep(new RoundRobinRelay(1, 0, endpoints)).port();
        };
    Client client = keep(Client.connect(address));
    for (int i = 0; i < calls; i++) {
      client.kv().withTimeout(PATIENCE).get("any").join();
    }
    return client;
  }

  private int portOfAllHosts() throws IOException {
    int port = 0;
    for (int i = 0; i < endpoints.size(); i++) {
      port = keep(new RoundRobinRelay(i + 1, port, List.of(endpoints.get(i)))).port();
    }
    return port;
  }

  private AutoCloseable begin(Trouble trouble) throws IOException {
    return switch (trouble) {
      case KILLED -> cluster.faults().kill(victim);
      case CUT_OFF -> cluster.faults().isolate(victim);
      case PAUSED -> cluster.faults().pause(victim);
      case HUNG -> hangSyncs();
    };
  }

  /** Uses strace, since etcd does not make its system calls through the C library. */
  private AutoCloseable hangSyncs() throws IOException {
    long pid =
        ProcessHandle.current()
            .descendants()
            .filter(
                one -> one.info().commandLine().orElse("").contains(victim.dataDir().toString()))
            .filter(one -> one.info().command().orElse("").matches(".*/(etcd|java)"))
            .findFirst()
            .orElseThrow()
            .pid();
    Process strace =
        new ProcessBuilder(
                "strace",
                "-f",
                "-o",
                "/dev/null",
                "-e",
                "trace=fsync,fdatasync",
                "-e",
                "inject=fsync,fdatasync:delay_enter=100s",
                "-p",
                Long.toString(pid))
            .start();
    String first = String.valueOf(strace.errorReader().readLine());
    if (!first.contains("attached")) {
      strace.destroyForcibly();
      throw new IOException(first);
    }
    return () -> strace.destroyForcibly().waitFor();
  }

  private <T extends AutoCloseable> T keep(T resource) {
    opened.push(resource);
    return resource;
  }
}
