package io.cornerstone.benchmarks.weight;

import com.google.common.io.Closer;
import io.cornerstone.benchmarks.CommandLine;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.benchmarks.ProcessUsage;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.recipes.RecipeServer;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Compares what an application pays for its library: three embedded instances with Hazelcast's and
 * with members of etcd, and our client on etcd with Curator on ZooKeeper. Applications take few
 * locks, so only the parts {@code warm} and {@code steady} let the JVM compile the code. Our
 * instances take locks with a data directory, which is synced, and with a temporary one, which is
 * not. The part {@code client} also measures the {@linkplain StubLocker floor} of our client.
 */
public final class WeightComparison {
  private static final String USAGE =
      """
      Usage, in the root of a checkout that is built with -Pbaselines:
        --parts A,B  rest, ordinary, client, warm, steady (all)
        --rounds N   of the parts ordinary and client; the tables show the medians (3)
        --etcd PATH  the etcd to compare with (target/etcd/etcd, from tools/etcd/build)\
      """;

  private static final String ETCD = "etcd";
  private static final List<Library> EMBEDDED =
      List.of(Library.HAZELCAST, Library.CORNERSTONE, Library.TEMPORARY);
  private static final int WARM_UP_LOCKS = 330;
  private static final int MEASURED_LOCKS = 200;
  private static final int SETTLE_SECONDS = 90;
  private static final int IDLE_SECONDS = 45;
  private static final int WARM_UP_SECONDS = 100;
  private static final int WARM_SECONDS = 5;
  private static final int STEADY_MINUTES = 10;
  private static final int STEADY_LOCKS = 400;
  private static final int STEADY_PAUSE_SECONDS = 20; // For the compilers to finish.
  private static final int LISTEN_SECONDS_MAX = 60;

  private enum Part {
    REST,
    ORDINARY,
    CLIENT,
    WARM,
    STEADY
  }

  private final ServerBinary etcd;
  private final PeerTable instances =
      new PeerTable(
          List.of(
              Library.CORNERSTONE.title, Library.TEMPORARY.title, Library.HAZELCAST.title, ETCD));
  private final PeerTable clients =
      new PeerTable(List.of(Library.CORNERSTONE.title, Library.CURATOR.title, Library.STUBS.title));

  private WeightComparison(Path etcd) {
    this.etcd = new ServerBinary(ETCD, List.of(etcd.toString()));
  }

  /** Runs the comparison; exits with code 2 if an argument is invalid. */
  public static void main(String[] words) throws IOException, InterruptedException {
    List<Part> parts;
    int rounds;
    Path etcd;
    try {
      CommandLine arguments = new CommandLine(List.of("--parts", "--rounds", "--etcd"), words);
      parts =
          arguments.select("--parts", Part.values(), one -> one.name().toLowerCase(Locale.ROOT));
      rounds = arguments.count("--rounds", 3);
      etcd = Path.of(arguments.text("--etcd", "target/etcd/etcd")).toAbsolutePath();
      if (!Files.isExecutable(etcd)) {
        throw new IllegalArgumentException("there is no etcd at " + etcd);
      }
      List.of(Library.values()).forEach(Library::requireBuilt);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(USAGE);
      System.exit(2);
      return;
    }
    new WeightComparison(etcd).run(parts, rounds);
  }

  private void run(List<Part> parts, int rounds) throws IOException, InterruptedException {
    for (Part part : parts) {
      switch (part) {
        case REST -> rest();
        case ORDINARY -> ordinary(rounds);
        case CLIENT -> client(rounds);
        case WARM -> warm();
        case STEADY -> steady();
      }
    }
    for (PeerTable table : List.of(instances, clients)) {
      System.out.println();
      table.print(System.out);
    }
  }

  /** The three clusters rest at the same time; together they leave the cores nearly idle. */
  private void rest() throws IOException, InterruptedException {
    try (Lockers hazelcast = Lockers.instances(Library.HAZELCAST);
        Lockers ours = Lockers.instances(Library.CORNERSTONE);
        ProcessCluster members = ProcessCluster.start(etcd, 3)) {
      Map<String, List<ProcessUsage>> clusters = new LinkedHashMap<>();
      clusters.put(Library.CORNERSTONE.title, ours.usages());
      clusters.put(Library.HAZELCAST.title, hazelcast.usages());
      clusters.put(ETCD, members.members().stream().map(m -> new ProcessUsage(m.pid())).toList());
      TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
      measureIdle("idle", clusters);
    }
  }

  private void measureIdle(String title, Map<String, List<ProcessUsage>> clusters)
      throws IOException, InterruptedException {
    List<Double> before = new ArrayList<>();
    clusters.values().forEach(cluster -> before.add(meanCpuSeconds(cluster)));
    Stopwatch watch = Stopwatch.start();
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    for (Map.Entry<String, List<ProcessUsage>> cluster : clusters.entrySet()) {
      double share = (meanCpuSeconds(cluster.getValue()) - before.remove(0)) / watch.seconds();
      add(instances, cluster.getKey(), idle(title, cluster.getValue(), share));
    }
  }

  private static double meanCpuSeconds(List<ProcessUsage> processes) {
    return processes.stream().mapToDouble(ProcessUsage::cpuSeconds).average().orElseThrow();
  }

  private static PeerResult idle(String title, List<ProcessUsage> processes, double shareOfACore)
      throws IOException {
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    values.put(Metric.CPU_MILLIS_A_SECOND, shareOfACore * 1e3);
    for (ProcessUsage one : processes) {
      values.merge(Metric.THREADS, (double) one.threads() / processes.size(), Double::sum);
      values.merge(
          Metric.RESIDENT_MEGABYTES, one.residentMegabytes() / processes.size(), Double::sum);
    }
    return new PeerResult(title, values);
  }

  private void ordinary(int rounds) throws IOException {
    for (int round = 0; round < rounds; round++) {
      for (Library library : EMBEDDED) {
        try (Lockers lockers = Lockers.instances(library)) {
          startAndLocks(instances, library, lockers);
        }
      }
    }
  }

  private void client(int rounds) throws IOException, InterruptedException {
    for (int round = 0; round < rounds; round++) {
      RecipeServer zooKeeper = RecipeServer.startZooKeeper();
      try {
        awaitListening(zooKeeper.endpoint());
        try (Lockers client = Lockers.client(Library.CURATOR, zooKeeper.endpoint())) {
          startAndLocks(clients, Library.CURATOR, client);
        }
      } finally {
        zooKeeper.stop().run();
      }
      for (Library library : List.of(Library.CORNERSTONE, Library.STUBS)) {
        try (ProcessCluster server = ProcessCluster.start(etcd, 1);
            Lockers client = Lockers.client(library, server.endpoints().get(0).toString())) {
          startAndLocks(clients, library, client);
        }
      }
    }
  }

  /** Failed attempts to connect would count against the client. */
  private static void awaitListening(String address) throws IOException, InterruptedException {
    int port = URI.create("tcp://" + address).getPort();
    for (Stopwatch watch = Stopwatch.start(); ; TimeUnit.MILLISECONDS.sleep(200)) {
      try {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        return;
      } catch (IOException e) {
        if (watch.seconds() > LISTEN_SECONDS_MAX) {
          throw e;
        }
      }
    }
  }

  private static void startAndLocks(PeerTable table, Library library, Lockers lockers) {
    add(table, library.title, lockers.start());
    add(table, library.title, lockers.ordinary(WARM_UP_LOCKS, MEASURED_LOCKS));
  }

  private void warm() throws IOException {
    for (Library library : EMBEDDED) {
      // Hazelcast's shorter path is compiled after a fifth of the time.
      int seconds = library == Library.HAZELCAST ? WARM_UP_SECONDS / 5 : WARM_UP_SECONDS;
      try (Lockers lockers = Lockers.instancesInOneJvm(library)) {
        add(instances, library.title, lockers.handOvers(seconds, WARM_SECONDS));
      }
    }
  }

  /**
   * All libraries take ordinary locks at the same time for ten minutes. Then each is measured while
   * the others rest, and at last the instances are measured at rest.
   */
  private void steady() throws IOException, InterruptedException {
    RecipeServer zooKeeper = RecipeServer.startZooKeeper();
    try (Closer closer = Closer.create();
        ProcessCluster server = ProcessCluster.start(etcd, 1)) {
      awaitListening(zooKeeper.endpoint());
      Map<Library, Lockers> embedded = new EnumMap<>(Library.class);
      for (Library library : EMBEDDED) {
        embedded.put(library, closer.register(Lockers.instances(library)));
      }
      String url = server.endpoints().get(0).toString();
      Lockers ours = closer.register(Lockers.client(Library.CORNERSTONE, url));
      Lockers curator = closer.register(Lockers.client(Library.CURATOR, zooKeeper.endpoint()));
      List<Lockers> all = new ArrayList<>(embedded.values());
      all.addAll(List.of(ours, curator));
      for (int minute = 0; minute < STEADY_MINUTES; minute++) {
        all.stream().map(Lockers::ordinaryMinute).toList().forEach(CompletableFuture::join);
      }
      TimeUnit.SECONDS.sleep(STEADY_PAUSE_SECONDS);
      embedded.forEach((library, one) -> add(instances, library.title, one.steady(STEADY_LOCKS)));
      add(clients, Library.CORNERSTONE.title, ours.steady(STEADY_LOCKS));
      add(clients, Library.CURATOR.title, curator.steady(STEADY_LOCKS));
      Map<String, List<ProcessUsage>> clusters = new LinkedHashMap<>();
      embedded.forEach((library, one) -> clusters.put(library.title, one.usages()));
      measureIdle("idle, steady", clusters);
    } finally {
      zooKeeper.stop().run();
    }
  }

  private static void add(PeerTable table, String name, PeerResult result) {
    System.out.println(name + ": " + result.toLine());
    table.add(name, result);
  }
}
