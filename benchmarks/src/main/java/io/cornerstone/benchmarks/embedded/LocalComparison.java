package io.cornerstone.benchmarks.embedded;

import io.cornerstone.benchmarks.ClosedLoop;
import io.cornerstone.benchmarks.CornerstoneClient;
import io.cornerstone.benchmarks.LoadedClient;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.benchmarks.Workload;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Compares the client without a socket on an embedded member with the same client on a real etcd.
 * Both servers are new in each round, have one member and sync their log; the table shows medians.
 *
 * <pre>
 * java -XX:+UseSerialGC -Xmx2g -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.embedded.LocalComparison ETCD [rounds] [seconds per line]
 * </pre>
 */
public final class LocalComparison {
  private static final String LOCAL = "without a socket";
  private static final String ETCD = "on etcd";
  private static final int KEYS = 10_000;
  private static final int VALUE_BYTES = 256;

  private final PeerTable table = new PeerTable(List.of(LOCAL, ETCD));
  private final Duration line;

  private LocalComparison(Duration line) {
    this.line = line;
  }

  /** Runs three rounds with 2 s per line, unless the arguments set other values. */
  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length == 0) {
      throw new IllegalArgumentException("the first argument is the path of etcd");
    }
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 3;
    int seconds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 2;
    LocalComparison comparison = new LocalComparison(Duration.ofSeconds(seconds));
    for (int round = 0; round < rounds; round++) {
      try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
        server.ready().join();
        comparison.measure(LOCAL, () -> new CornerstoneClient(server::newClient));
      }
      try (ServerProcess etcd =
          ServerProcess.start(new ServerBinary("etcd", List.of(arguments[0])))) {
        comparison.measure(ETCD, () -> new CornerstoneClient(List.of(etcd.clientUrl().toString())));
      }
    }
    comparison.table.print(System.out);
  }

  private void measure(String name, Supplier<LoadedClient> connect) throws InterruptedException {
    for (int outstanding : new int[] {1000, 1}) {
      for (Workload.Operation operation : Workload.Operation.values()) {
        Duration warmUp = outstanding == 1 ? line.dividedBy(4) : line;
        Workload load =
            new Workload(List.of(operation), 1, outstanding, KEYS, VALUE_BYTES, warmUp, line);
        PeerResult all =
            PeerResult.of(operation, outstanding, new ClosedLoop(load, connect).run(operation));
        PeerResult.Metric rate = PeerResult.Metric.PER_SECOND;
        table.add(
            name, new PeerResult(all.title(), Map.of(rate, all.values().getOrDefault(rate, 0.0))));
      }
    }
  }
}
