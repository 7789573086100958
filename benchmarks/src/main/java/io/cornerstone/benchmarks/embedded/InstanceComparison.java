package io.cornerstone.benchmarks.embedded;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.benchmarks.Stopwatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Compares three instances of a self-forming cluster with three members of Hazelcast's CP
 * subsystem. The systems take turns with new processes; the table shows medians.
 *
 * <pre>
 * mvn -q -ntp -Dquick -DskipTests -Pbaselines verify
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.embedded.InstanceComparison [rounds] [seconds per line]
 * </pre>
 */
public final class InstanceComparison {
  private static final int INSTANCES = 3;

  /** Three JVMs that share two cores need more than a minute to compile their code. */
  private static final int WARM_UP_FACTOR = 12;

  private record Contestant(String name, String jar, String mainClass) {}

  private static final List<Contestant> CONTESTANTS =
      List.of(
          new Contestant(
              "Cornerstone",
              "benchmarks/target/cornerstone-benchmarks.jar",
              CornerstoneInstance.class.getName()),
          new Contestant(
              "Hazelcast",
              "benchmarks/baselines/hazelcast/target/peer-hazelcast.jar",
              "io.cornerstone.benchmarks.hazelcast.HazelcastMember"));

  private final PeerTable table;
  private final Contestant contestant;
  private final List<InstanceProcess> instances = new ArrayList<>();

  private InstanceComparison(PeerTable table, Contestant contestant) {
    this.table = table;
    this.contestant = contestant;
  }

  /** Runs three rounds with 4 s per line, unless the arguments set other values. */
  public static void main(String[] arguments) throws IOException {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
    int seconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 4;
    PeerTable table = new PeerTable(CONTESTANTS.stream().map(Contestant::name).toList());
    for (int round = 0; round < rounds; round++) {
      for (Contestant contestant : CONTESTANTS) {
        new InstanceComparison(table, contestant).run(seconds);
      }
    }
    table.print(System.out);
  }

  private void run(int seconds) throws IOException {
    Path directory = Files.createTempDirectory("instances-");
    try {
      start(directory);
      add("lock hand-overs, first seconds", Metric.PER_SECOND, rate("locks", 2 * seconds));
      rate("locks", WARM_UP_FACTOR * seconds);
      add("lock hand-overs, after the warm-up", Metric.PER_SECOND, rate("locks", seconds));
      rate("increments", 2 * seconds);
      add("counter increments", Metric.PER_SECOND, rate("increments", seconds));
      double memory = 0;
      for (InstanceProcess instance : instances) {
        memory += instance.residentMegabytes() / INSTANCES;
      }
      add("memory of an instance", Metric.RESIDENT_MEGABYTES, memory);
      failOver();
    } finally {
      instances.forEach(InstanceProcess::close);
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private void start(Path directory) throws IOException {
    List<String> addresses = freeAddresses();
    Stopwatch watch = Stopwatch.start();
    for (String own : addresses) {
      Path data = directory.resolve("instance-" + instances.size());
      List<String> arguments = List.of(own, String.join(",", addresses), data.toString());
      instances.add(
          new InstanceProcess(Path.of(contestant.jar()), contestant.mainClass(), arguments));
    }
    CompletableFuture<?>[] locked =
        instances.stream().map(InstanceProcess::nextAnswer).toArray(CompletableFuture<?>[]::new);
    CompletableFuture.anyOf(locked).join();
    add("from the start of the JVMs to the first lock", Metric.SECONDS, watch.seconds());
    CompletableFuture.allOf(locked).join();
  }

  private static List<String> freeAddresses() throws IOException {
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    try (ServerSocket a = new ServerSocket(0, 1, loopback);
        ServerSocket b = new ServerSocket(0, 1, loopback);
        ServerSocket c = new ServerSocket(0, 1, loopback)) {
      return List.of(a, b, c).stream().map(one -> "127.0.0.1:" + one.getLocalPort()).toList();
    }
  }

  private double rate(String command, double seconds) {
    Stopwatch watch = Stopwatch.start();
    List<CompletableFuture<Long>> counts =
        instances.stream().map(instance -> instance.ask(command + " " + seconds)).toList();
    return counts.stream().mapToLong(CompletableFuture::join).sum() / watch.seconds();
  }

  /** Kills the Raft leader while it holds the lock. */
  private void failOver() {
    InstanceProcess leader =
        instances.stream().filter(one -> one.ask("leader").join() == 1).findAny().orElseThrow();
    InstanceProcess survivor = instances.get((instances.indexOf(leader) + 1) % INSTANCES);
    leader.ask("hold").join();
    leader.close();
    Stopwatch watch = Stopwatch.start();
    survivor.ask("write").join();
    add("from a kill of the leader to the next write", Metric.SECONDS, watch.seconds());
    survivor.ask("hold").join();
    add("from that kill to the hand-over of its lock", Metric.SECONDS, watch.seconds());
  }

  private void add(String title, Metric metric, double value) {
    System.out.printf("%s, %s: %.2f%n", contestant.name(), title, value);
    table.add(contestant.name(), new PeerResult(title, Map.of(metric, value)));
  }
}
