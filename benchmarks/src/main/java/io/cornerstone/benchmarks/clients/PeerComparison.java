package io.cornerstone.benchmarks.clients;

import io.cornerstone.benchmarks.Peer;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Compares our client with jetcd and IBM's etcd-java on a real etcd: puts and linearizable gets,
 * watch fan-in, and memory per watcher; measures throughput, latency and the client's processor
 * time. Each client runs in its own process with its own server. The clients take turns over
 * several rounds, each of which starts with another one; the table shows the medians.
 *
 * <pre>
 * mvn -q -ntp -Dquick -DskipTests -Pbaselines verify
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.clients.PeerComparison [rounds] [seconds per line]
 * </pre>
 */
public final class PeerComparison {
  private static final int WATCHERS = 1_000;
  private static final int IDLE_WATCHERS = 10_000;

  private PeerComparison() {}

  /** Runs three rounds with 5 s per line, unless the arguments set other values. */
  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
    int seconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 5;
    Duration warmUp = Duration.ofSeconds(Math.max(1, seconds * 3 / 5));
    compare(
        peers(Path.of("").toAbsolutePath()),
        rounds,
        endpoint ->
            new PeerPlan(endpoint, warmUp, Duration.ofSeconds(seconds), WATCHERS, IDLE_WATCHERS)
                .toArguments());
  }

  /**
   * Runs the clients that are built, and prints the table.
   *
   * @param plan returns the arguments of a client for an endpoint
   */
  static void compare(List<Peer> clients, int rounds, Function<String, List<String>> plan)
      throws Exception {
    RealEtcd etcd =
        RealEtcd.find().orElseThrow(() -> new IllegalStateException("no etcd on the PATH"));
    List<Peer> peers = new ArrayList<>(clients);
    peers.removeIf(peer -> !peer.isBuilt());
    PeerTable table = new PeerTable(peers.stream().map(Peer::name).toList());
    for (int round = 1; round <= rounds; round++) {
      for (Peer peer : peers) {
        System.out.println(peer.name() + ", round " + round);
        run(peer, etcd, plan).forEach(result -> table.add(peer.name(), result));
      }
      Collections.rotate(peers, -1);
    }
    table.print(System.out);
  }

  private static List<Peer> peers(Path root) {
    return List.of(
        new Peer(
            "Cornerstone",
            root.resolve("benchmarks/target/cornerstone-benchmarks.jar"),
            CornerstonePeer.class.getName()),
        new Peer(
            "jetcd",
            root.resolve("benchmarks/baselines/jetcd/target/peer-jetcd.jar"),
            "io.cornerstone.benchmarks.jetcd.JetcdPeer"),
        new Peer(
            "etcd-java",
            root.resolve("benchmarks/baselines/etcd-java/target/peer-etcd-java.jar"),
            "io.cornerstone.benchmarks.etcdjava.EtcdJavaPeer"));
  }

  /** Starts a new server, so that no client finds the data of another. */
  private static List<PeerResult> run(Peer peer, RealEtcd etcd, Function<String, List<String>> plan)
      throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(ServerBinary.of(etcd), 1)) {
      return peer.run(plan.apply(cluster.endpoints().get(0).toString()), System.out);
    }
  }
}
