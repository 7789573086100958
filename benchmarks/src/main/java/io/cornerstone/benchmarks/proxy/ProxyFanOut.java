package io.cornerstone.benchmarks.proxy;

import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Measures many clients that watch one prefix: at a member, through our proxy, and through the
 * proxy of the etcd on the {@code PATH}. Each run has a new Cornerstone member. Needs Linux; run it
 * in the root of a built checkout.
 *
 * <p>Arguments: the number of clients (10000), the seconds of each warm-up and measurement (6), and
 * the targets (member,proxy,etcd-proxy).
 */
public final class ProxyFanOut {
  private static final List<Integer> BURSTS = List.of(1, 10, 100);
  private static final int MEMBER_WARM_UP_BURSTS = 50;
  private static final String VALUE = "x".repeat(64);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final ServerBinary OURS =
      new ServerBinary(
          "cornerstone",
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx512m",
              "-jar",
              Path.of("cli/target/cornerstone-server.jar").toAbsolutePath().toString()));

  private final String target;
  private final int clients;
  private final int seconds;
  private long written;

  private ProxyFanOut(String target, int clients, int seconds) {
    this.target = target;
    this.clients = clients;
    this.seconds = seconds;
  }

  public static void main(String[] arguments) throws IOException {
    String line = String.join(" ", arguments);
    if (!line.matches(
        "([1-9]\\d{0,5}( [1-9]\\d{0,3}( (member|proxy|etcd-proxy)(,(member|proxy|etcd-proxy))*)?)?)?")) {
      System.err.println("Usage: [CLIENTS [SECONDS [member,proxy,etcd-proxy]]]");
      System.exit(2);
    }
    int clients = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10_000;
    int seconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 6;
    System.out.println(
        "| target | puts at a time | events/s | CPU us/event | peak RSS MiB | watches at the member |");
    System.out.println("|---|---|---|---|---|---|");
    for (String target :
        (arguments.length > 2 ? arguments[2] : "member,proxy,etcd-proxy").split(",", -1)) {
      try {
        new ProxyFanOut(target, clients, seconds).run();
      } catch (IllegalStateException e) {
        System.out.println(target + " failed: " + e.getMessage());
      }
    }
  }

  private void run() throws IOException {
    try (ServerProcess member = ServerProcess.start(OURS)) {
      if (target.equals("member")) {
        measure(member, member.clientUrl().getAuthority(), member.pid());
        return;
      }
      ServerBinary program =
          target.equals("proxy")
              ? OURS
              : ServerBinary.of(
                  RealEtcd.find()
                      .orElseThrow(() -> new IllegalStateException("no etcd on the PATH")));
      String address = freeAddress();
      Process proxy =
          new ProcessBuilder(
                  program.with(
                      List.of(
                          "grpc-proxy",
                          "start",
                          "--listen-addr=" + address,
                          "--advertise-client-url=" + address,
                          "--endpoints=" + member.clientUrl().getAuthority())))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (Client probe = Client.connect(address)) {
        probe.kv().withTimeout(PATIENCE).get("ready").join();
        measure(member, address, proxy.pid());
      } finally {
        proxy.destroyForcibly().onExit().join();
      }
    }
  }

  private void measure(ServerProcess member, String address, long pid) throws IOException {
    try (WatchClients crowd = new WatchClients();
        Client writer = Client.connect(member.clientUrl().toString())) {
      for (int i = 0; i < MEMBER_WARM_UP_BURSTS; i++) {
        put(writer, "unwatched/", 100);
      }
      crowd.connect(address, clients);
      write(writer, crowd, 1); // The compilers need longer than one warm-up.
      for (int burst : BURSTS) {
        write(writer, crowd, burst);
        Duration cpuBefore = cpu(pid);
        Stopwatch watch = Stopwatch.start();
        double events = (double) write(writer, crowd, burst) * clients;
        System.out.printf(
            Locale.ROOT,
            "| %s | %d | %,.0f | %.2f | %,.0f | %,.0f |%n",
            target,
            burst,
            events / watch.seconds(),
            cpu(pid).minus(cpuBefore).toNanos() / 1e3 / events,
            number(Files.newInputStream(Path.of("/proc/" + pid + "/status")), "VmHWM:") / 1024,
            number(
                member.clientUrl().resolve("/metrics").toURL().openStream(),
                "etcd_debugging_mvcc_watcher_total"));
      }
    }
  }

  /**
   * Writes bursts, each after all clients have received the last one. Returns the number of puts.
   */
  private long write(Client writer, WatchClients crowd, int burst) {
    long before = written;
    Stopwatch watch = Stopwatch.start();
    while (watch.seconds() < seconds) {
      put(writer, WatchClients.PREFIX, burst);
      written += burst;
      crowd.awaitEvents(written);
    }
    return written - before;
  }

  private static void put(Client writer, String prefix, int keys) {
    IntStream.range(0, keys)
        .mapToObj(i -> writer.kv().withTimeout(PATIENCE).put(prefix + i, VALUE))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private static Duration cpu(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow();
  }

  /** Returns the number after a name at the start of a line. */
  private static double number(InputStream text, String name) throws IOException {
    try (text) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(name))
          .mapToDouble(line -> Double.parseDouble(line.split("\\s+", -1)[1]))
          .findFirst()
          .orElseThrow();
    }
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + socket.getLocalPort();
    }
  }
}
